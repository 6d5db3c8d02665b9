/**
 * Monitors that decide in near-linear time whether the calls on one set, queue, stack, mutex or
 * key-value pair are linearizable. Read first: {@link dev.ordeal.check.monitor.Monitor}.
 *
 * <p>A monitor applies to any mutex, to a set in which nothing is added twice or removed, to a FIFO
 * queue, unordered queue or stack that gets no element twice, and to a key-value pair if no written
 * string is empty or a prefix of another.
 */
package dev.ordeal.check.monitor;
