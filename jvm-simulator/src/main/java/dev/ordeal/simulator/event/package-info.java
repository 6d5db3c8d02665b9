/**
 * What simulated programs do at moments at which a fault is likely to matter, and what goes wrong
 * within them.
 *
 * <p>This package is API.
 */
package dev.ordeal.simulator.event;
