/**
 * The database H2, as a server for applications.
 *
 * <p>This package is API.
 */
package dev.ordeal.target.h2;
