/** The target {@code galera}. Start with {@link dev.ordeal.target.galera.GaleraTarget}. */
package dev.ordeal.target.galera;
