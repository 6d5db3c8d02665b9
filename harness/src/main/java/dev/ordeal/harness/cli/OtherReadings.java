package dev.ordeal.harness.cli;

import dev.ordeal.check.Budget;
import dev.ordeal.check.Engine;
import dev.ordeal.check.FailedCas;
import dev.ordeal.check.Linearizability;
import dev.ordeal.check.Verdict;
import dev.ordeal.check.Witness;
import dev.ordeal.history.Call;
import dev.ordeal.history.Histories;
import dev.ordeal.history.History;
import dev.ordeal.history.ReadOptions;
import dev.ordeal.history.UnknownOutcome;
import dev.ordeal.history.Values;
import dev.ordeal.model.Begun;
import dev.ordeal.model.Model;
import dev.ordeal.model.ModelDetection;
import dev.ordeal.model.Models;
import dev.ordeal.model.MultiRegister;
import dev.ordeal.model.Mutex;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Looks for another reading of a history that would make it linearizable. Each reading changes one
 * assumption about something that the file leaves open.
 */
final class OtherReadings {
  private static final String REENTRANT_MUTEX = "reentrant-mutex";
  private static final String SEMAPHORE = "semaphore";
  private static final int MOST_PERMITS = 8;

  private final Path file;
  private final ReadOptions reading;
  private final Model<?> asked;
  private final FailedCas failedCas;
  private final Budget budget;

  /**
   * Prepares the search.
   *
   * @param asked the model that the user asked for, or null
   */
  OtherReadings(
      Path file, ReadOptions reading, Model<?> asked, FailedCas failedCas, Budget budget) {
    this.file = file;
    this.reading = reading;
    this.asked = asked;
    this.failedCas = failedCas;
    this.budget = part(budget);
  }

  /** Returns the budget of a check that only adds a remark. */
  static Budget part(Budget whole) {
    Duration some = whole.time().dividedBy(4);
    return new Budget(some.isZero() ? whole.time() : some, whole.memoryBytes());
  }

  /** Returns a sentence about the likeliest such reading, with its option, or null. */
  String explaining(History history, Model<?> model) {
    if (reading.keyed() == null && explains(reading.withKeyed(true))) {
      return "it would be valid if the values are [key value], and each key is an object: --keyed";
    }
    for (UnknownOutcome outcome : List.of(UnknownOutcome.TIMEOUTS, UnknownOutcome.NIL_READS)) {
      if (any(history, outcome) && explains(reading.withUnknown(outcome))) {
        return "it would be valid if " + words(outcome) + ": --unknown " + outcome.word();
      }
    }
    if (!reading.asText()
        && writesAlike(history.calls().values())
        && explains(reading.withValuesAsText())) {
      return "it would be valid if 1, 1.0 and \"1\" were the same value: --as-text";
    }
    String lock = model instanceof Mutex ? lock(history) : null;
    if (lock != null) {
      return lock;
    }
    try {
      String beginning = beginning(history, model);
      return beginning == null ? together(history, model) : beginning;
    } catch (IllegalArgumentException e) {
      // Objects of this model always begin in the same way.
      return null;
    }
  }

  private static String words(UnknownOutcome outcome) {
    return outcome == UnknownOutcome.TIMEOUTS
        ? "operations that failed by a time-out may have taken effect"
        : "reads that returned nothing say nothing, as Knossos has it";
  }

  /** Takes all doubtful outcomes as unknown, and looks for an initial value as well. */
  private String together(History history, Model<?> model) {
    ReadOptions other = reading;
    List<String> words = new ArrayList<>();
    List<String> names = new ArrayList<>();
    for (UnknownOutcome outcome : UnknownOutcome.values()) {
      if (any(history, outcome) && !reading.unknown().contains(outcome)) {
        other = other.withUnknown(outcome);
        words.add(words(outcome));
        names.add(outcome.word());
      }
    }
    if (names.isEmpty()) {
      return null;
    }
    String both = String.join(", and ", words);
    String option = ": --unknown " + String.join(",", names);
    if (names.size() > 1 && explains(other)) {
      return "it would be valid if " + both + option;
    }
    try {
      String beginning = beginning(Histories.read(file, other, budget.time()), model);
      return beginning == null ? null : beginning.replace(": ", ", and " + both + option + " ");
    } catch (IOException e) {
      return null;
    }
  }

  /** Returns whether any two different values are the same as text. */
  private static boolean writesAlike(Values values) {
    Set<String> texts = new HashSet<>();
    for (int number = 0; number < values.size(); number++) {
      if (!values.isPair(number) && !texts.add(ReadOptions.text(values.value(number)))) {
        return true;
      }
    }
    return false;
  }

  /** Looks for another kind of lock that can be held twice. */
  private String lock(History history) {
    if (isValid(Models.named(REENTRANT_MUTEX), history)) {
      return "it would be valid if its owner could acquire the lock again: --model "
          + REENTRANT_MUTEX;
    }
    if (isValid(Models.named(SEMAPHORE), history)) {
      // One permit is enough: a semaphore allows the release of a free lock.
      return null;
    }
    for (long permits = 2; permits <= MOST_PERMITS; permits++) {
      if (isValid(Begun.with(Models.named(SEMAPHORE), permits), history)) {
        return "it would be valid if "
            + permits
            + " clients could have the lock at a time: --model "
            + SEMAPHORE
            + " --initial "
            + permits;
      }
    }
    return null;
  }

  private static boolean any(History history, UnknownOutcome outcome) {
    return history.calls().stream().anyMatch(outcome::concerns);
  }

  private String beginning(History history, Model<?> model) {
    Verdict verdict =
        new Linearizability(model, failedCas, Engine.AUTO)
            .fromAnyBeginning()
            .check(history, budget);
    if (!(verdict instanceof Verdict.Valid valid)) {
      return null;
    }
    Set<Object> values = new HashSet<>();
    valid.witnesses().forEach(witness -> found(witness, values));
    Object only = values.size() == 1 ? values.iterator().next() : null;
    if (model instanceof MultiRegister) {
      // Transactions read several registers, which usually all begin with 0.
      only = 0L;
    }
    String object = model.noun().endsWith("s") ? "all " + model.noun() : "each " + model.noun();
    return only instanceof Number && isValid(Begun.with(model, only), history)
        ? "it would be valid if " + object + " held " + only + " at first: --initial " + only
        : "it would be valid if "
            + object
            + " held at first what was read before anybody wrote: --initial unknown";
  }

  /** Adds the initial value that the first operation of an order observed, if it did. */
  private static void found(Witness witness, Set<Object> values) {
    if (!witness.order().isEmpty()) {
      Call first = witness.order().get(0);
      switch (first.operation().f()) {
        case "read", "get" -> values.add(first.result());
        case "cas" -> values.add(((List<?>) first.operation().value()).get(0));
        default -> {
          // It says nothing about what was there.
        }
      }
    }
    values.removeIf(Objects::isNull);
  }

  private boolean isValid(Model<?> model, History history) {
    return new Linearizability(model, failedCas, Engine.AUTO).check(history, budget)
        instanceof Verdict.Valid;
  }

  private boolean explains(ReadOptions other) {
    try {
      History history = Histories.read(file, other, budget.time());
      return isValid(ModelDetection.of(history, asked), history);
    } catch (IOException | IllegalArgumentException e) {
      // The file cannot be read that way.
      return false;
    }
  }
}
