/**
 * Simulates clusters of unmodified Java programs. Any target whose nodes are started by a {@code
 * java} command runs here, with the same command and client as in other environments.
 *
 * <p>An entry script that creates a database takes most of a short trial. So {@code KeptDisks}
 * starts most trials from the disk that the script had left when it replaced itself with the
 * server. The other trials boot afresh, so that races of a first start can still show.
 *
 * <p>An image's own JVM takes seconds to boot in the simulated kernel, at every restart. So a
 * search hosts a container's Java program in the JVM simulator, which keeps its classes loaded. The
 * program's file operations still go to the simulated kernel.
 *
 * <p>A search does not draw {@code settled}, because start scripts often set data up without fsync,
 * and the server would be blamed. The starting date follows from the nodes' certificates and not
 * from the real clock, so that a seed gives the same trial on any day.
 */
package dev.ordeal.environments.simulated.jvm;
