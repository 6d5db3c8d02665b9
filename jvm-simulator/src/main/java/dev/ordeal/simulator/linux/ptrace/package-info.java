/**
 * Controls real processes on Linux for x86-64, and knows nothing of the simulation. Read {@code
 * Ptrace} and {@code Tracee} first.
 *
 * <p>This package is internal.
 */
package dev.ordeal.simulator.linux.ptrace;
