/**
 * Turns a Compose file into a target for the simulation. {@code ComposeSnapshot} asks Compose and
 * the engine, {@code ComposeSystem} understands the answer, and {@code ComposeTarget} chooses the
 * nodes.
 *
 * <p>This package is internal.
 */
package dev.ordeal.harness.environment.compose;
