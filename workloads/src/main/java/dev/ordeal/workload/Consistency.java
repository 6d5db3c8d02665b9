package dev.ordeal.workload;

import dev.ordeal.check.Checker;
import dev.ordeal.check.Composition;
import dev.ordeal.check.invariant.Convergence;
import dev.ordeal.check.invariant.Invariants;
import dev.ordeal.workload.settings.Durations;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.ValueType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What a store promises of the reads of its registers. */
public enum Consistency {
  LINEARIZABLE(),
  REGULAR("regular"),
  SESSIONS("sessions", "written"),
  /** It promises only to converge. */
  EVENTUAL("written");

  private static final String UNSTATED = "unstated";

  public static final Setting<Consistency> PROMISES =
      new Setting<>(
          "promises",
          ValueType.oneOf(Consistency.class),
          LINEARIZABLE,
          "What the store promises of reads; only linearizable has cas");

  public static final Setting<Optional<Duration>> CONVERGES_WITHIN =
      new Setting<>(
          "converges-within",
          ValueType.of(
              "DURATION",
              text ->
                  Optional.of(text)
                      .filter(_ -> !text.equals(UNSTATED))
                      .map(ValueType.duration()::parse),
              time -> time.map(Durations::inSeconds).orElse(UNSTATED)),
          Optional.empty(),
          "With a weaker promise, how soon all nodes agree; the final reads wait that long");

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
  private final List<String> checkers;

  Consistency(String... checkers) {
    this.checkers = List.of(checkers);
  }

  /** Returns the checker of a promise that is weaker than linearizability. */
  Checker checker(Optional<Duration> convergence) {
    List<Checker> all =
        Stream.concat(
                convergence.<Checker>map(Convergence::new).stream(),
                checkers.stream().map(Invariants::named))
            .toList();
    return all.size() == 1 ? all.getFirst() : new Composition(all);
  }
}
