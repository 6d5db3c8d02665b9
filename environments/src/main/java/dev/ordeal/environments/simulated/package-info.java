/**
 * Simulates a cluster with its network, disks, clocks and clients, in one thread and in virtual
 * time, from one seed. Start with {@link dev.ordeal.environments.simulated.VirtualLoop} and {@link
 * dev.ordeal.environments.simulated.SimEnvironment}, then read {@code SimMachine}, {@code Network}
 * and {@code PowerLossDisk}. To stay reproducible, no code here may read a real clock, use another
 * source of random numbers, start a thread or iterate over unordered collections. It depends on no
 * particular target, only on {@link dev.ordeal.harness.target.SimulatedTarget}.
 */
package dev.ordeal.environments.simulated;
