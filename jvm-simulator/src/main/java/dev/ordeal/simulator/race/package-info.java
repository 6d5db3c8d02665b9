/**
 * Switches threads where they share data. Rewritten code tells the {@link Switcher} of each {@link
 * Place} that it passes. That stops threads as each {@link Switch} says, and lets {@link Sharing}
 * find the places of a {@link Conflict}.
 */
package dev.ordeal.simulator.race;
