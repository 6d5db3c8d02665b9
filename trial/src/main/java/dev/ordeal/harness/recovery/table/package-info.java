/**
 * Fills a recovery table. The {@code TablePlanner} decides what runs next, and does no I/O. A
 * {@code Place} runs its jobs on copies of the stack.
 *
 * <p>This package is internal.
 */
package dev.ordeal.harness.recovery.table;
