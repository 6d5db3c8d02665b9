/**
 * The traffic under which a stack on Docker gets its faults. A {@link
 * dev.ordeal.recovery.traffic.TrafficCheck} finds the flows that many users can follow and the load
 * that the stack carries, and a {@link dev.ordeal.recovery.traffic.RequestStream} sends them. The
 * stream runs on a clock of its own, since a fault can block the trial's loop for seconds.
 *
 * <p>An idle stack hides bugs, since its pools are empty and no request is under way when a service
 * stops. But the traffic must not keep a stack from recovering, so it slows down while requests
 * time out. It also pauses for the tests of a working stack, since they may count records.
 */
package dev.ordeal.recovery.traffic;
