/**
 * MariaDB for applications: {@link dev.ordeal.target.mariadb.MariaDb}.
 *
 * <p>This package is API.
 */
package dev.ordeal.target.mariadb;
