/**
 * Ordeal's own log messages, which need no logging library.
 *
 * <p>This package is internal.
 */
package dev.ordeal.harness.log;
