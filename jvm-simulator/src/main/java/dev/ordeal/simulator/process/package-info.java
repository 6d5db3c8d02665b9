/**
 * Processes of simulated hosts: what a JVM of its own would give to each program.
 *
 * <p>Each process has its own system class loader, properties, standard streams, shutdown hooks,
 * locale, logging, security providers and JDBC drivers. Static fields of the JDK that are not
 * replaced in this way are shared by all processes.
 *
 * <p>The model of ext4 follows {@code data=ordered} with {@code auto_da_alloc}. Changes of names
 * and lengths reach the disk in order, and a file that replaces another by a rename keeps its data.
 * It is kinder than Linux in that a committed change of length also keeps the file's earlier
 * writes, and a file that was ever mapped for writing loses nothing by a failed fsync.
 */
package dev.ordeal.simulator.process;
