/**
 * The target {@code etcd}. Start with {@link dev.ordeal.target.etcd.EtcdTarget}.
 *
 * <p>This package is API.
 */
package dev.ordeal.target.etcd;
