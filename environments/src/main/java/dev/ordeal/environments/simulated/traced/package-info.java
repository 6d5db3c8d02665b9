/**
 * Runs unchanged programs in virtual time, so that a trial can be repeated exactly. The programs
 * are traced with ptrace: they get their time and random numbers from the simulation, and run only
 * while they have something to do. Start with {@code TracedHost}; each start of a node gets a
 * {@code StdioKernel}. Linux on x86-64 or arm64.
 */
package dev.ordeal.environments.simulated.traced;
