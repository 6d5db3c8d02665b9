/** The target {@code etcd}. Start with {@link dev.ordeal.target.etcd.EtcdTarget}. */
package dev.ordeal.target.etcd;
