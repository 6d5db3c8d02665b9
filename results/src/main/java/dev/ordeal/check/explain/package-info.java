/**
 * Explains to a person why an operation has no valid linearization point. Read first: {@link
 * dev.ordeal.check.explain.UnplacedCall}, which an engine fills in, and {@link
 * dev.ordeal.check.explain.Explanation}, which puts it into words.
 */
package dev.ordeal.check.explain;
