/**
 * The CP subsystem of Hazelcast as a system to test. Read first: {@link
 * dev.ordeal.target.hazelcast.HazelcastTarget} for its members, then {@code CpClient} for what an
 * operation does.
 */
package dev.ordeal.target.hazelcast;
