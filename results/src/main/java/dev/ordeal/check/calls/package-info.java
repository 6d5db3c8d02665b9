/**
 * The calls on one key, numbered and laid out in arrays, for the search and the monitors.
 * Everything else that decides about a key builds on this package. Read first: {@link
 * dev.ordeal.check.calls.KeyCalls}, {@link dev.ordeal.check.calls.EventRanks}.
 */
package dev.ordeal.check.calls;
