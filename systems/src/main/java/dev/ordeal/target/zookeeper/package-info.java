/**
 * Apache ZooKeeper as a system to test. Read first: {@link
 * dev.ordeal.target.zookeeper.ZooKeeperTarget} for its servers, then {@code ZooKeeperClient} for
 * what an operation does. Nothing here has static state, because a simulation may load these
 * classes anew for each trial.
 */
package dev.ordeal.target.zookeeper;
