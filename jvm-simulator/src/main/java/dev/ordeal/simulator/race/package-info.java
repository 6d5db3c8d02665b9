/**
 * Switches threads where they share data. Rewritten code tells the {@link Switcher} of each {@link
 * Place} that it passes. That stops threads as each {@link Switch} says, and lets {@link Sharing}
 * find the places of a {@link Conflict}.
 *
 * <p>A conflict is a use of one object by two threads without a common lock, and a later run
 * reverses the order of those accesses. A stop is short, because a long one would break a test that
 * merely expects a quick answer.
 */
package dev.ordeal.simulator.race;
