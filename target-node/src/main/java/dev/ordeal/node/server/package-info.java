/**
 * The running node: threads, sockets, HTTP and metrics around the pure core.
 *
 * <p>Read first: {@link dev.ordeal.node.server.NodeServer} (how the parts fit together), {@code
 * CoreLoop} (the driver's contract with the core), {@code LogWriter} (group commit), {@code
 * PeerLink} and {@code InboundConnection} (the peer transport), {@code KeyValueHandler} (the client
 * API).
 *
 * <p>Threads: one core loop, one log writer, one thread for each outbound and each inbound peer
 * link, and one for each HTTP port. A thread that brings input also steps the core, if no other one
 * does. Every queue between them is bounded, or holds at most one entry for each admitted request.
 * This package makes no protocol decisions.
 */
package dev.ordeal.node.server;
