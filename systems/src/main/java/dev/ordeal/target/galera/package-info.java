/**
 * The target {@code galera}. Start with {@link dev.ordeal.target.galera.GaleraTarget}.
 *
 * <p>The target does not run on {@code local}, since its nodes would bypass the links that
 * partitions cut.
 */
package dev.ordeal.target.galera;
