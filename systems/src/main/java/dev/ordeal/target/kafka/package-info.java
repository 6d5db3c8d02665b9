/** The target {@code kafka}. Start with {@link dev.ordeal.target.kafka.KafkaTarget}. */
package dev.ordeal.target.kafka;
