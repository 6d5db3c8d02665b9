/**
 * Links between the nodes of a local cluster: proxies that carry every connection. While a link is
 * cut, they behave like a network that drops packets.
 *
 * <p>Start with {@link dev.ordeal.environments.local.link.LinkNetwork}. One thread carries all
 * connections of a cluster. The rules:
 *
 * <ol>
 *   <li>A cut affects one direction between two ends, on all connections between them, whichever
 *       side opened them. Data in that direction waits, as far as buffers reach, and so do an end
 *       of stream and a reset. The other direction still works. A cut closes no connection.
 *   <li>While either direction is cut, new connections fail, since a handshake needs both. The
 *       client gets no answer, and the server notices nothing.
 *   <li>After the heal, all held data is delivered in order.
 *   <li>If the node does not listen, the link refuses connections, as the node's kernel would.
 *   <li>On an impaired link, data, ends of streams and resets arrive late but in order, or some
 *       chunks of data arrive with a changed byte.
 *   <li>If one end closes or resets a connection, or dies, the other end sees the same.
 * </ol>
 *
 * <p>Two differences from a real network: acknowledgements are not cut, so during a one-way cut the
 * sender in the open direction never runs out of window. And after the heal held data flows at
 * once, while TCP may wait for its next retransmission. Nothing here depends on targets or
 * processes.
 */
package dev.ordeal.environments.local.link;
