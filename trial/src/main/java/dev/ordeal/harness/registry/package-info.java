/**
 * Finds targets, workloads and faults by name: the built-in ones and those of a user's jars. Read
 * first: {@link dev.ordeal.harness.registry.Registry}.
 *
 * <p>This package is internal.
 */
package dev.ordeal.harness.registry;
