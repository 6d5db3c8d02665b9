/**
 * Turns a stack into a target. {@code ComposeTarget} chooses its nodes and tests. For the
 * simulator, {@code ComposeSnapshot} asks Compose and the engine, and {@code SimulatedStack}
 * describes the containers.
 */
package dev.ordeal.environments.compose;
