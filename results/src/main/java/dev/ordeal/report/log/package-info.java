/**
 * Reads the logs of nodes on the trial's clock ({@link dev.ordeal.report.log.NodeLogs}), and finds
 * the lines that distinguish a failing run from passing ones ({@link
 * dev.ordeal.report.log.SuspectRanking}). It knows nothing of any one system.
 */
package dev.ordeal.report.log;
