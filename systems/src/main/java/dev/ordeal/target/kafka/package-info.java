/**
 * The target {@code kafka}. Start with {@link dev.ordeal.target.kafka.KafkaTarget}.
 *
 * <p>This package is API.
 */
package dev.ordeal.target.kafka;
