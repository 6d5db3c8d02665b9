/**
 * Deprecated names for {@link dev.ordeal.node.invariant}; read that package instead.
 *
 * <p>This package is internal.
 */
package dev.ordeal.node.law;
