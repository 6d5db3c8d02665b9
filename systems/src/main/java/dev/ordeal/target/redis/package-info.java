/**
 * The target {@code redis}: Redis with Sentinel. Start with {@link
 * dev.ordeal.target.redis.RedisTarget}.
 */
package dev.ordeal.target.redis;
