/**
 * TCP between simulated hosts, in memory: for {@code java.net} and for {@code java.nio}.
 *
 * <p>Without back-off, the data that a cut has held back arrives soon after the heal. With it, the
 * wait between retries doubles as on Linux, so an old connection can stay silent while a new one
 * works. Walks and simulation tests cut these waits short, so that they are not mistaken for a
 * stall.
 */
package dev.ordeal.simulator.net;
