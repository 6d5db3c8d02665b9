package dev.ordeal.recovery;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.OtherCause;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import java.util.List;
import java.util.Optional;

/**
 * Turns the evidence of a check into its outcome. Nothing changes that outcome afterwards: a search
 * only chooses which of several checks it believes.
 *
 * @param isStrict whether every warning is a failure, and not only proven harm
 */
public record OutcomeRule(boolean isStrict, boolean forbidsDowntime) {
  /** Returns the outcome with its words. Its details are still to be added. */
  public RecoveryResult judge(CheckEvidence seen) {
    // A loss that was seen must be reported. The copy's next check then gives up.
    if (seen.trafficHarm().isPresent() && seen.lostReads().isEmpty()) {
      return seen.trafficHarm().get();
    }
    RecoveryResult result = seen.call().map(call -> withCall(seen, call)).orElse(seen.tests());
    if (result.outcome().isPass() && seen.items().isPresent()) {
      result =
          seen.recovery().isPresent()
              ? withItems(result, seen.items().get())
              : withItemsOfControl(result, seen.items().get());
    }
    // Work that is done twice says more than the tests that it may have stopped.
    if (seen.writes().isPresent()
        && (result.outcome().isPass() || !seen.writes().get().count().doubled().isEmpty())) {
      result = withWrites(result, seen.writes().get(), seen.recovery().isPresent());
    }
    if (result.outcome().isPass()) {
      result = withStops(result, seen);
    }
    if (result.outcome().isPass()
        && seen.warnings().stream().anyMatch(each -> isStrict || each.symptom().isHarm())) {
      Diagnosis first = seen.warnings().get(0);
      return result.as(Outcome.WARNED, first.asWarning(), first.group(), 0, result.items());
    }
    if (result.outcome().isPass()
        && seen.warnings().isEmpty()
        && seen.action().isPresent()
        && seen.recovery().isPresent()) {
      return seen.action().get().inVain(seen.recovery().get()).orElse(result);
    }
    // If no restart helps, the way out that Ordeal has closed may be the cause.
    return result.outcome() == Outcome.BROKEN && !seen.wasRepaired() && seen.hasNewRefusals()
        ? RecoveryResult.of(Outcome.UNCLEAR, result.words())
        : result;
  }

  private static RecoveryResult withCall(CheckEvidence seen, BrokenCall call) {
    RecoveryResult tests = seen.tests();
    if (tests.outcome().isPass() && call.doneTwice().isPresent()) {
      return tests.as(
          Outcome.DOUBLED,
          "Repeated write: %s.".formatted(call.loss().title()),
          call.causeOfLoss(),
          0,
          0);
    }
    if (tests.outcome().isPass()) {
      return call.missed().map(missed -> withMissed(tests, call, missed)).orElse(tests);
    }
    if (call.failsWhenRepeated()) {
      return unclear(
          "Its request cannot be repeated, even without a fault.", tests, OtherCause.NONE);
    }
    if (call.hits() == 0) {
      return unclear("The tests failed although the call was not broken.", tests, OtherCause.NONE);
    }
    boolean mayBeLeftovers =
        tests.outcome() == Outcome.BROKEN
            && call.step().runs() > 0
            && call.flow().isEmpty()
            && !seen.wasRepaired()
            && seen.recovery().filter(rule -> rule.lastUnaided().exits().isEmpty()).isPresent();
    return mayBeLeftovers
        ? unclear(
            "The tests may stumble over what their interrupted run has left.",
            tests,
            OtherCause.LEFTOVERS)
        : tests;
  }

  private static RecoveryResult unclear(String why, RecoveryResult tests, OtherCause cause) {
    return RecoveryResult.of(Outcome.UNCLEAR, why + " " + tests.words(), cause);
  }

  private static RecoveryResult withMissed(
      RecoveryResult passed, BrokenCall call, BrokenCall.Missed missed) {
    if (missed.doubt().isPresent()) {
      return RecoveryResult.of(
          Outcome.UNCLEAR,
          "%s, and then %s, but the %s failed. %s"
              .formatted(
                  call.request().orElseThrow(),
                  missed.read(),
                  call.flow().isPresent() ? "flow" : "tests",
                  missed.doubt().get()));
    }
    return passed.as(
        Outcome.LOST,
        "Lost write: %s (%s).".formatted(call.loss().title(), call.step().call().words()),
        call.causeOfLoss(),
        0,
        0);
  }

  private static RecoveryResult withWrong(
      RecoveryResult tests, ItemLedger.Count count, String words, int all) {
    return count.lost().isEmpty()
        ? tests
            .withoutOtherCause()
            .as(
                Outcome.DOUBLED,
                "Doubled work: " + words + ". If that is allowed, set allow-doubles=true.",
                "doubled work",
                count.doubled().size(),
                all)
        : tests
            .withoutOtherCause()
            .as(Outcome.LOST, "Lost work: " + words + ".", "lost work", count.lost().size(), all);
  }

  /** Returns a result with what has become of the confirmed writes of flows. */
  public static RecoveryResult withWrites(
      RecoveryResult tests, WriteCount writes, boolean hadFault) {
    if (writes.count().wrong().isEmpty()) {
      return writes
          .count()
          .lookUpError()
          .filter(any -> hadFault)
          .map(doubt -> tests.as(Outcome.UNCLEAR, doubt + ".", "", 0, 0))
          .orElse(tests)
          .withSentence(writes.words() + ".");
    }
    String words = "%s, such as a %s".formatted(writes.words(), writes.write().name());
    return hadFault
        ? withWrong(tests, writes.count(), words, writes.confirmed())
        : RecoveryResult.of(
            Outcome.UNUSABLE_TESTS, "Without any fault, " + words + ".", OtherCause.TRAFFIC);
  }

  private static RecoveryResult withItems(RecoveryResult passed, ItemLedger.Count items) {
    if (!items.wrong().isEmpty()) {
      return withWrong(
          passed,
          items,
          "%s, such as %s".formatted(items.words(), items.wrong().get(0)),
          items.all());
    }
    Optional<String> doubt =
        items.all() == 0
            ? Optional.of("The write command did not succeed even once.")
            : items
                .lookUpError()
                .map(
                    "The list or read command cannot show what became of the items: %s."
                        ::formatted);
    return doubt
        .map(words -> passed.as(Outcome.UNCLEAR, words, "", 0, 0))
        .orElse(
            passed
                .as(passed.outcome(), passed.words(), "", 0, items.all())
                .withSentence("All %s accepted items were finished.".formatted(items.all())));
  }

  /** Without a fault, a lost or doubled item shows only that the commands cannot judge. */
  private static RecoveryResult withItemsOfControl(RecoveryResult passed, ItemLedger.Count items) {
    RecoveryResult judged = withItems(passed, items);
    String count =
        "Without any fault, %s of %s items ".formatted(items.wrong().size(), items.all());
    return judged.outcome().isPass()
        ? passed
        : RecoveryResult.of(
            Outcome.UNUSABLE_TESTS,
            switch (judged.outcome()) {
              case LOST ->
                  count
                      + "were missing. If the list is paged, make the list command print all pages, or use --set read instead. If items expire, keep them longer.";
              case DOUBLED ->
                  count
                      + "were listed more often than the first item. Make the list command print each item once, or set allow-doubles=true.";
              default -> judged.words();
            });
  }

  private RecoveryResult withStops(RecoveryResult passed, CheckEvidence seen) {
    List<String> harms = seen.stops().harms();
    if (harms.isEmpty()) {
      return seen.stops()
          .lackOfRequests()
          .filter(any -> forbidsDowntime && seen.missesStops())
          .map(lack -> RecoveryResult.of(Outcome.UNUSABLE_TESTS, lack))
          .orElse(passed);
    }
    String words = String.join("; ", harms) + ".";
    return forbidsDowntime
        ? passed.as(
            Outcome.DOWNTIME,
            "Downtime: " + words,
            "downtime at a graceful stop",
            0,
            passed.items())
        : passed.withSentence(Phrases.capitalized(words));
  }
}
