/**
 * Injects faults into real nodes, whether they are processes or containers. Read first: {@link
 * dev.ordeal.environments.real.RealCluster}, and {@link dev.ordeal.environments.real.NodeParts} for
 * what an environment provides.
 *
 * <p>A fault that fails on one node is reported as refused for that node; the other nodes get their
 * own evidence. A fault that names an unknown node changes nothing. A repair of a disk or a join
 * starts a process that has exited by itself, but not one that another fault has ended. Only nodes
 * that run and are not paused are asked for the leader.
 */
package dev.ordeal.environments.real;
