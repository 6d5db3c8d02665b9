/**
 * Runs unmodified Linux programs in virtual time: servers on a {@code HostKernel}, and nodes on
 * standard input and output on a {@code StdioKernel}. Read {@code Kernel}, {@code TaskRunner} and
 * {@code CallTable} first.
 *
 * <p>No thread of a program ever waits in the real kernel. It stops at each system call, and a
 * simulated thread answers with ordinary blocking code. Each family of calls has a class, such as
 * {@code SocketCalls}.
 *
 * <p>This package is internal.
 */
package dev.ordeal.simulator.linux;
