/**
 * SOFAJRaft as a system to test. It is a library, so its nodes run a small server of our own, in
 * {@code dev.ordeal.target.jraft.node}. Read first: {@link dev.ordeal.target.jraft.JRaftTarget}.
 */
package dev.ordeal.target.jraft;
