/**
 * The run store, and the availability figures of a history. Read first: {@link
 * dev.ordeal.report.RunStore}, {@link dev.ordeal.report.RunDirectory}, {@link
 * dev.ordeal.report.Availability}. The HTML report is in {@link dev.ordeal.report.page}. These
 * packages read verdicts and never change them.
 */
package dev.ordeal.report;
