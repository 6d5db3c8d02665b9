/**
 * A listener that the members load by their configuration. Their process has only Hazelcast and
 * this class, so nothing here uses Ordeal.
 */
package dev.ordeal.target.hazelcast.node;
