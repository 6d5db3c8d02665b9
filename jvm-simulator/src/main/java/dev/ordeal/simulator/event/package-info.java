/**
 * What simulated programs do at moments at which a fault is likely to matter, and what goes wrong
 * within them.
 */
package dev.ordeal.simulator.event;
