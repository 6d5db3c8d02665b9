/**
 * Rewrites classes as the JVM loads them, so that they call {@code dev.ordeal.simulator.hook}.
 *
 * <p>This package is internal.
 */
package dev.ordeal.simulator.agent;
