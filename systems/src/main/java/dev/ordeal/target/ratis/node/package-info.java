/**
 * The server that makes a node of Apache Ratis: a map of keys, replicated by the library, and a
 * port for clients. Its process has only the library and these classes, so nothing here uses
 * Ordeal. Read first: {@link dev.ordeal.target.ratis.node.RatisServer}.
 */
package dev.ordeal.target.ratis.node;
