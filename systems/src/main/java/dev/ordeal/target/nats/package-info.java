/**
 * The target {@code nats}. Start with {@link dev.ordeal.target.nats.NatsTarget}.
 *
 * <p>This package is API.
 */
package dev.ordeal.target.nats;
