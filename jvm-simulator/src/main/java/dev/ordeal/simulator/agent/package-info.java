/** Rewrites classes as the JVM loads them, so that they call {@code dev.ordeal.simulator.hook}. */
package dev.ordeal.simulator.agent;
