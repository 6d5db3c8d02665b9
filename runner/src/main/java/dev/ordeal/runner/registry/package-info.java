/**
 * Finds targets, workloads and faults by name: the built-in ones and those of a user's jars. Read
 * first: {@link dev.ordeal.runner.registry.Registry}.
 */
package dev.ordeal.runner.registry;
