/**
 * Simulates clusters of unmodified Java programs. Any target whose nodes are started by a {@code
 * java} command runs here, with the same command and client as in other environments.
 */
package dev.ordeal.environments.simulated.jvm;
