/**
 * What rewritten classes call in place of the JDK. Outside of a simulation each method does what
 * the JDK would have done.
 *
 * <p>This package is internal.
 */
package dev.ordeal.simulator.hook;
