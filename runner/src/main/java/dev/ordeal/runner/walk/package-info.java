/**
 * The walk: a nemesis that goes from majority to majority, waits for the cluster instead of the
 * clock, and reads from those who know least. Read first: {@link dev.ordeal.runner.walk.WalkStep},
 * then {@link dev.ordeal.runner.walk.RandomWalk}. The package {@code walker} carries the steps out.
 *
 * <p>Faults on a timer often hide their own damage: healthy replicas repair a lost write, or a
 * client overwrites the key, before anyone reads it. So a walk keeps a bare majority, in which no
 * spare replica covers up a mistake, and most walks write each key only once. The dangerous
 * moments, such as between a file's creation and its fsync, are too short for a random time to hit,
 * so a walk ties faults to the events of a node.
 */
package dev.ordeal.runner.walk;
