/**
 * Carries out the steps of a walk. Read first: {@link dev.ordeal.harness.drive.walk.Walker}, then
 * {@link dev.ordeal.harness.drive.walk.FaultInjector}, which simulation tests use too.
 */
package dev.ordeal.harness.drive.walk;
