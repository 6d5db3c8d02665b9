/**
 * Clients of SQL databases, for all targets that have JDBC. A {@link
 * dev.ordeal.target.sql.Database} says how to connect and what its SQL looks like.
 */
package dev.ordeal.target.sql;
