/**
 * Compares verdicts with Knossos, the checker of Jepsen. Knossos is written in Clojure, is loaded
 * from the user's class path, and runs in a child process that can be killed at any time. Read
 * first: {@link dev.ordeal.check.knossos.Knossos}, then {@code KnossosQuestion} for its input,
 * {@link dev.ordeal.check.knossos.KnossosProcess} for the process, and {@code KnossosChild}, the
 * only class that uses Clojure.
 *
 * <p>This package is internal.
 */
package dev.ordeal.check.knossos;
