/** Deprecated names for {@link dev.ordeal.node.invariant}; read that package instead. */
package dev.ordeal.node.law;
