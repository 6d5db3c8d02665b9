package dev.ordeal.junit.world;

import dev.ordeal.check.Budget;
import dev.ordeal.check.Checker;
import dev.ordeal.check.Findings;
import dev.ordeal.check.Verdict;
import dev.ordeal.check.anomaly.Anomaly;
import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.History;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the history of a test: what it started, what its programs reached, and how it ended. */
final class TestOutcome implements Checker {

  /** The operation that starts a role; its value has the nodes. */
  static final String START = "start";

  /** Its value has the settings that were drawn for a role. */
  static final String SET = "set";

  /** Its key has the faults that the test allows, and its value the nodes that they may hit. */
  static final String ALLOW = "allow";

  /** Its key is the line of a fault that lands, and its value says where the application stands. */
  static final String FAULT = "fault";

  /** Its value has the lines of the faults that could reach nothing, in a run that passed. */
  static final String IDLE = "idle";

  /** The test excuses connection errors from now on. */
  static final String EXCUSE = "excuse";

  /** Such an error has ended the run, whose outcome is unknown. */
  static final String EXCUSED = "excused";

  /** Its value says for what threads wait when the test fails. */
  static final String THREADS = "threads";

  /** Takes the place of the end, if the budget of the search ends the run. */
  static final String ABANDON = "abandon";

  /** Its key is an assertion that must hold at some time, and its value whether it did. */
  static final String SOMETIMES = "sometimes";

  /** Its value has the day from which the certificates of its containers are valid. */
  static final String LATER_DATE = "later-date";

  /** Its value has the simulator's notes on a run that passed. */
  static final String NOTES = "notes";

  /**
   * The last operation. If it fails, its value has the kind of failure and then the stack. After a
   * false assumption its outcome is unknown.
   */
  static final String END = "end";

  @Override
  public String name() {
    return "test";
  }

  @Override
  public Verdict check(History history, Budget budget) {
    Optional<Event> end = completed(history, END).stream().findFirst();
    if (end.isEmpty()) {
      return new Verdict.Unknown("The test did not come to its end.");
    }
    if (end.get().type() == EventType.INFO) {
      return new Verdict.Unknown(end.get().error());
    }
    return end.get().type() == EventType.OK
        ? new Verdict.Valid("The test passed.", Findings.NONE, List.of())
        : new Verdict.Invalid(
            end.get().error(),
            Findings.NONE,
            null,
            new Anomaly(texts(history, END).get(0).strip(), end.get().error(), List.of()));
  }

  static List<Event> completed(History history, String function) {
    return history.events().stream()
        .filter(event -> !event.isNemesis() && event.type().completes())
        .filter(event -> event.operation().f().equals(function))
        .toList();
  }

  /** Returns the values of these operations, which are lists of texts, as one list. */
  static List<String> texts(History history, String function) {
    return completed(history, function).stream()
        .flatMap(event -> ((List<?>) event.operation().value()).stream())
        .map(Object::toString)
        .toList();
  }

  /** Returns the notes on a single run that did not fail, each after a line break. */
  static String notesInWords(History history) {
    return Stream.concat(
            texts(history, NOTES).stream(),
            texts(history, IDLE).stream()
                .map(line -> "The fault '" + line + "' could reach nothing."))
        .map("\nNote: "::concat)
        .collect(Collectors.joining());
  }
}
