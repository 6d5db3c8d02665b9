/**
 * The target {@code postgres}. Start with {@link dev.ordeal.target.postgres.PostgresTarget}.
 *
 * <p>This package is API.
 */
package dev.ordeal.target.postgres;
