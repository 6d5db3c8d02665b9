/** MariaDB for applications: {@link dev.ordeal.target.mariadb.MariaDb}. */
package dev.ordeal.target.mariadb;
