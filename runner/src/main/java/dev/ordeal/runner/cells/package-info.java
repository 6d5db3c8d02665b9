/**
 * What the runner must know of a recovery table: the steps of each {@link
 * dev.ordeal.runner.cells.ServiceFault}, and the {@link dev.ordeal.runner.cells.RecoveryResult}
 * that a history holds.
 */
package dev.ordeal.runner.cells;
