/**
 * Monitors that decide in near-linear time whether the calls on one set, queue, stack, mutex or
 * key-value pair are linearizable. Read first: {@link dev.ordeal.check.monitor.Monitor}.
 */
package dev.ordeal.check.monitor;
