/**
 * Controls real processes on Linux, and knows nothing of the simulation. Read {@code Ptrace} and
 * {@code Tracee} first. {@code Cpu} has what differs between x86-64 and arm64.
 *
 * <p>This package is internal.
 */
package dev.ordeal.simulator.linux.ptrace;
