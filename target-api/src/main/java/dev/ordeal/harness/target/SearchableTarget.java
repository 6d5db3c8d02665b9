package dev.ordeal.harness.target;

import dev.ordeal.nemesis.DiskFault;
import dev.ordeal.nemesis.Fault;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A target that tells a search what to vary, and which faults would only show a known weakness. */
public interface SearchableTarget extends Target {

  /**
   * Returns the values that a trial may draw for its settings: those that make rare code run, such
   * as a snapshot every few writes, and other ways to read and write. The system must promise the
   * same results with each of them as with the default.
   */
  List<Variation<?>> variations();

  /** Returns further variations, such as another way to join, or a setting that a task needs. */
  default List<ActionVariation> actionVariations() {
    return List.of();
  }

  /**
   * Returns why the system, with its present settings, does not promise to survive a fault, in one
   * line; empty if it does. A search injects such a fault only if it is named.
   */
  default Optional<String> unpromised(Fault fault) {
    return Optional.empty();
  }

  /**
   * Returns the {@linkplain DiskFault.Kind#isDamage damage} to the files of a minority after which
   * the system gives no wrong answer. A search injects any other only if it is named.
   */
  default Set<DiskFault.Kind> survivedDamage() {
    return Set.of();
  }

  /**
   * Returns whether any majority of each of its {@link #groups} serves clients. If not, the cluster
   * is blamed for not answering only when all nodes run. Only a target that overrides this makes
   * the promise; for any other, a search goes by what its probe shows.
   */
  default boolean servesWithMajority() {
    return true;
  }

  /**
   * Returns whether all nodes apply the same writes in the same order, as with one Raft group or
   * one primary. Then a trial fails if the function {@code read-local} shows a lasting difference
   * between nodes that have caught up.
   */
  default boolean replicatesOneLog() {
    return false;
  }

  /** Returns the artifact on Maven Central whose version is on trial, as {@code group:artifact}. */
  default Optional<String> artifact() {
    return Optional.empty();
  }

  /**
   * Returns the bugs of earlier versions that have no scenario among the {@link #findings}. The
   * benchmark also runs those findings, with the symptom {@code WRONG_ANSWER}.
   */
  default List<FixedBug> fixedBugs() {
    return List.of();
  }

  /** Returns this target with one drawn setting back at its default, for each of them. */
  @Override
  default List<Target> simpler() {
    return Stream.concat(
            variations().stream(), actionVariations().stream().map(ActionVariation::variation))
        .filter(each -> each.isIn(settings()))
        .map(each -> with(each.undone(settings())))
        .toList();
  }
}
