/**
 * Keeps the loaded and compiled classes of a host for its next process, which finds them
 * uninitialised. Read first: {@link dev.ordeal.simulator.kept.Keeping}, then {@code ClassState}.
 * The agent's {@code StaticsRewriter} prepares the classes.
 */
package dev.ordeal.simulator.kept;
