/**
 * The replaceable decisions of a node, bundled in {@link dev.ordeal.node.policy.Policies}. The
 * correct versions are defined in the packages that use them, which do not know about others.
 */
package dev.ordeal.node.policy;
