/**
 * Planted bugs; {@link dev.ordeal.node.mutants.Mutants} lists them. Each bug replaces one decision
 * of a node. Only code that starts a node may depend on this package.
 */
package dev.ordeal.node.mutants;
