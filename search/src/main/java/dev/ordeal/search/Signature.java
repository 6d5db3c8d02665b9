package dev.ordeal.search;

import dev.ordeal.nemesis.ActionFault;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioNeeds;
import dev.ordeal.search.explorer.ExplorationSpace;
import java.util.List;
import java.util.stream.Stream;

/** A failure with what its scenario uses. */
record Signature(Failure failure, ScenarioNeeds needs) {
  static Signature of(Failure failure, Scenario scenario, ExplorationSpace space) {
    return new Signature(failure, ScenarioNeeds.of(scenario, space.drawnSettings(scenario.plan())));
  }

  /** An accepted lost write may also show as a stale read, but not the other way round. */
  boolean looksLike(Signature accepted) {
    return failure.isShownBy(accepted.failure)
        && (!failure.isLoss() || failure.cause().equals(accepted.failure.cause()));
  }

  /** Returns whether shrinking could turn it into the accepted one. */
  boolean mayBe(Signature accepted) {
    return looksLike(accepted) && (quotesProgram() || needs.includes(accepted.needs));
  }

  boolean is(Signature accepted) {
    return looksLike(accepted)
        && (needs.equals(accepted.needs)
            || (quotesProgram() && accepted.versionChanges().containsAll(versionChanges())));
  }

  /**
   * Another version may reject sound files with the words that a known defect has for broken ones.
   */
  private List<String> versionChanges() {
    return Stream.of(ActionFault.UPGRADE, ActionFault.ROLLBACK)
        .map(ActionFault::word)
        .filter(
            word -> needs.all().contains(new ScenarioNeeds.Need(ScenarioNeeds.Kind.FAULT, word)))
        .toList();
  }

  /** A quoted exception identifies its defect, whatever led to it. */
  private boolean quotesProgram() {
    return !failure.isWrongAnswer() && !failure.cause().isEmpty();
  }
}
