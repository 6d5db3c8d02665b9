/**
 * What the tests of all modules share; it is not published. Read first: {@link
 * dev.ordeal.testing.SkipRules}.
 */
package dev.ordeal.testing;
