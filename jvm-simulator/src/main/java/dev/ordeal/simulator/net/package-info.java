/**
 * TCP between simulated hosts, in memory: for {@code java.net} and for {@code java.nio}.
 *
 * <p>This package is internal.
 */
package dev.ordeal.simulator.net;
