/**
 * What was learned about a failure after its run: whether real processes show it ({@link
 * dev.ordeal.report.confirmed.Confirmation}), which versions have it ({@link
 * dev.ordeal.report.confirmed.Versions}), and which log lines point to its cause ({@link
 * dev.ordeal.report.confirmed.Suspects}). Each is a file in the directory of the run.
 */
package dev.ordeal.report.confirmed;
