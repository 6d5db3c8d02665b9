/**
 * Asks whether the requests of an application are linearizable, with the application as its own
 * model: whatever it answers to overlapping requests, it must also answer to some order of them,
 * one at a time.
 */
package dev.ordeal.recovery.overlaps;
