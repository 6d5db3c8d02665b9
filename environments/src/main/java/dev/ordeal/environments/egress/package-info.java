/**
 * Keeps track of what the real copies of a stack send to hosts outside, and does no I/O. Read
 * {@link dev.ordeal.environments.egress.EgressPolicy} first.
 *
 * <p>Names are learned from the answers of name servers and from the stack's extra hosts. If
 * several names lead to one address and only some are shared, the first data of a connection must
 * show a shared name, as HTTP and TLS do. Otherwise the connection counts as not shared.
 */
package dev.ordeal.environments.egress;
