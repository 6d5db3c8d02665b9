/** TCP between simulated hosts, in memory: for {@code java.net} and for {@code java.nio}. */
package dev.ordeal.simulator.net;
