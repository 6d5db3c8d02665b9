/**
 * The target {@code redis}: Redis with Sentinel. Start with {@link
 * dev.ordeal.target.redis.RedisTarget}.
 *
 * <p>This package is API.
 */
package dev.ordeal.target.redis;
