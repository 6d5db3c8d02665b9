/**
 * MicroRaft as a system to test. It is a library, so its nodes run a small server of our own, in
 * {@code dev.ordeal.target.microraft.node}. Read first: {@link
 * dev.ordeal.target.microraft.MicroRaftTarget}.
 */
package dev.ordeal.target.microraft;
