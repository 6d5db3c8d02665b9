/** Ordeal's own log messages, which need no logging library. */
package dev.ordeal.targetapi.log;
