/**
 * The target {@code rabbitmq}. Start with {@link dev.ordeal.target.rabbitmq.RabbitTarget}.
 *
 * <p>This package is API.
 */
package dev.ordeal.target.rabbitmq;
