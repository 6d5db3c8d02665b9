/**
 * The versions of the binary formats. They are here because the log, the messages and the
 * configuration all depend on them.
 */
package dev.ordeal.node.format;
