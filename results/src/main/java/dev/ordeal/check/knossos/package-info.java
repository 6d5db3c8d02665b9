/**
 * Compares verdicts with Knossos, the checker of Jepsen. Knossos is written in Clojure, is loaded
 * from the user's class path, and runs in a child process that can be killed at any time. Read
 * first: {@link dev.ordeal.check.knossos.Knossos}, then {@code KnossosQuestion} for its input,
 * {@link dev.ordeal.check.knossos.KnossosProcess} for the process, and {@code KnossosChild}, the
 * only class that uses Clojure.
 *
 * <p>Knossos needs a process of its own for these reasons:
 *
 * <ul>
 *   <li>Its time limit covers neither its preparation nor its report on an invalid history.
 *   <li>An analysis that gave up, and the loser of a competition, keep running.
 *   <li>It lowers a memory threshold for the whole JVM, and its threads keep a JVM alive.
 *   <li>A model that throws an exception makes it wait forever.
 * </ul>
 *
 * <p>Knossos treats a read of nil as a read without a result, and has strict rules for histories.
 * So Ordeal gives it numbers in place of values, and only invocations and ok completions, with
 * renumbered processes. An exception in Knossos is a failure of Ordeal, never a verdict.
 */
package dev.ordeal.check.knossos;
