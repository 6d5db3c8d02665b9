/** The target {@code nats}. Start with {@link dev.ordeal.target.nats.NatsTarget}. */
package dev.ordeal.target.nats;
