/**
 * What a Compose file describes, whatever runs it. {@code Stack} reads the output of {@code compose
 * config} for the simulator, Docker and {@code init}; each of them refuses what it cannot run.
 */
package dev.ordeal.environments.stack;
