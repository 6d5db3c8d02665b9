/**
 * Keeps passwords, tokens and keys out of stored files and reports. {@link
 * dev.ordeal.report.secret.Secrets} is the one filter.
 */
package dev.ordeal.report.secret;
