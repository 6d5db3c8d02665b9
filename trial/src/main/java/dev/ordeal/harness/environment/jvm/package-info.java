/**
 * Simulates clusters of unmodified Java programs. Any target whose nodes are started by a {@code
 * java} command runs here, with the same command and client as in other environments.
 *
 * <p>This package is internal.
 */
package dev.ordeal.harness.environment.jvm;
