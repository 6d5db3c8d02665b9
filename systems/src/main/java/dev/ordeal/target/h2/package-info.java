/** The database H2, as a server for applications. */
package dev.ordeal.target.h2;
