/**
 * Runs the threads of simulated programs, one at a time and in virtual time. Each is a virtual
 * thread of the JDK (JEP 444) on a scheduler of ours, so it can be resumed in any order.
 */
package dev.ordeal.simulator.thread;
