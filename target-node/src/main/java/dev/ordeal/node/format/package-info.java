/**
 * The versions of the binary formats. They are here because the log, the messages and the
 * configuration all depend on them.
 *
 * <p>This package is internal.
 */
package dev.ordeal.node.format;
