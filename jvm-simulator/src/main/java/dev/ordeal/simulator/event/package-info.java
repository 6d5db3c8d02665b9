/**
 * What simulated programs do at moments at which a fault is likely to matter.
 *
 * <p>This package is API.
 */
package dev.ordeal.simulator.event;
