/**
 * Keeps passwords, tokens and keys out of stored files and reports. {@link
 * dev.ordeal.report.secret.Secrets} is the one filter.
 *
 * <p>This package is internal.
 */
package dev.ordeal.report.secret;
