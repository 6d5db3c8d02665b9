/**
 * What the tests of all modules share; it is not published. Read first: {@link
 * dev.ordeal.testing.SkipRules}.
 *
 * <p>This package is internal.
 */
package dev.ordeal.testing;
