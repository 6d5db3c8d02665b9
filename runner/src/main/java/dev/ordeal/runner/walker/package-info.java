/**
 * Carries out the steps of a walk. Read first: {@link dev.ordeal.runner.walker.Walker}, then {@link
 * dev.ordeal.runner.walker.FaultInjector}, which simulation tests use too.
 */
package dev.ordeal.runner.walker;
