/**
 * What was learned about a failure after its run: whether real processes show it ({@link
 * dev.ordeal.report.confirmed.Confirmation}), and which versions have it ({@link
 * dev.ordeal.report.confirmed.Versions}). Each is a file in the directory of the run.
 *
 * <p>This package is internal.
 */
package dev.ordeal.report.confirmed;
