/**
 * What rewritten classes call in place of the JDK. Outside of a simulation each method does what
 * the JDK would have done.
 */
package dev.ordeal.simulator.hook;
