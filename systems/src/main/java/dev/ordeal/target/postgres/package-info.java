/** The target {@code postgres}. Start with {@link dev.ordeal.target.postgres.PostgresTarget}. */
package dev.ordeal.target.postgres;
