/**
 * Runs a cluster as processes on this machine, without a container engine: real sockets, real
 * {@code kill -9}. Start with {@link dev.ordeal.environments.local.LocalEnvironment}, then read
 * {@code LocalNode} and {@code Partition} for the faults, {@code LoopbackBlock} for the addresses,
 * and the package {@code link} for the proxies. Needs Linux: all of 127.0.0.0/8 is the loopback
 * interface, and {@code /proc} shows whether a fault took effect.
 */
package dev.ordeal.environments.local;
