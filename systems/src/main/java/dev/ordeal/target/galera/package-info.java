/**
 * The target {@code galera}. Start with {@link dev.ordeal.target.galera.GaleraTarget}.
 *
 * <p>This package is API.
 */
package dev.ordeal.target.galera;
