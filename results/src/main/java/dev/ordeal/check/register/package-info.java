/**
 * Decides in near-linear time whether the calls on one register are linearizable, if no value is
 * written twice; after Gibbons and Korach (1997). Read first: {@link
 * dev.ordeal.check.register.RegisterMonitor}, then {@link
 * dev.ordeal.check.register.RegisterDecision}, which adds failed cas operations.
 */
package dev.ordeal.check.register;
