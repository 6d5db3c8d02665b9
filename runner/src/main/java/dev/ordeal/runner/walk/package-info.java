/**
 * The walk: a nemesis that goes from majority to majority, waits for the cluster instead of the
 * clock, and reads from those who know least. Read first: {@link dev.ordeal.runner.walk.WalkStep},
 * then {@link dev.ordeal.runner.walk.RandomWalk}. The package {@code walker} carries the steps out.
 */
package dev.ordeal.runner.walk;
