/** The target {@code rabbitmq}. Start with {@link dev.ordeal.target.rabbitmq.RabbitTarget}. */
package dev.ordeal.target.rabbitmq;
