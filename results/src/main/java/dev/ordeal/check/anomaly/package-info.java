/**
 * Names what a client saw that a correct system never shows. {@link
 * dev.ordeal.check.anomaly.Anomaly} is part of a verdict; {@link
 * dev.ordeal.check.anomaly.Anomalies} derives it from a counterexample. A kind is only named where
 * the recorded operations prove it.
 */
package dev.ordeal.check.anomaly;
