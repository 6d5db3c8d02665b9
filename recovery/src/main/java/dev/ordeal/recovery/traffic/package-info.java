/**
 * The traffic under which a stack on Docker gets its faults. A {@link
 * dev.ordeal.recovery.traffic.TrafficCheck} finds the flows that many users can follow and the load
 * that the stack carries, and a {@link dev.ordeal.recovery.traffic.RequestStream} sends them. The
 * stream runs on a clock of its own, since a fault can block the trial's loop for seconds.
 */
package dev.ordeal.recovery.traffic;
