/**
 * Decides what a history proves. The public API: a {@link dev.ordeal.check.Checker} takes a history
 * and a {@link dev.ordeal.check.Budget} and returns a {@link dev.ordeal.check.Verdict}; {@link
 * dev.ordeal.check.Linearizability} is the one that everything here is for. Every checker is a
 * function of the history and does no I/O.
 *
 * <p>From history to verdict: {@link dev.ordeal.check.Linearizability} partitions the calls by key,
 * and a {@code KeyJudge} decides each key. It first asks a monitor, which takes near-linear time
 * but applies only where a value tells which call wrote it ({@code .register}, {@code .monitor}).
 * Where none applies, it searches for an order ({@code .search}). The {@code WitnessVerifier}
 * checks every order before anything is claimed of it, and {@code .explain} puts a counterexample
 * into words.
 *
 * <p>The packages {@code calls}, {@code explain}, {@code search}, {@code register} and {@code
 * monitor} are internal: their public classes are public only for this package and may change at
 * any time.
 */
package dev.ordeal.check;
