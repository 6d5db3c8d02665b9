/**
 * Controls real processes on Linux, and knows nothing of the simulation. Read {@code Ptrace} and
 * {@code Tracee} first. {@code Cpu} has what differs between x86-64 and arm64.
 */
package dev.ordeal.simulator.linux.ptrace;
