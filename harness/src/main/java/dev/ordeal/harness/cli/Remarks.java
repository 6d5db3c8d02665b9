package dev.ordeal.harness.cli;

import dev.ordeal.check.Budget;
import dev.ordeal.check.Linearizability;
import dev.ordeal.check.Verdict;
import dev.ordeal.history.Call;
import dev.ordeal.history.Calls;
import dev.ordeal.history.Histories;
import dev.ordeal.history.History;
import dev.ordeal.history.UnknownOutcome;
import dev.ordeal.model.MapEntry;
import dev.ordeal.model.Model;
import dev.ordeal.model.Models;
import dev.ordeal.model.Mutex;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Names the assumptions behind a verdict: how the file was read, and how else it could be read. The
 * histories of Ordeal's own runs have only one meaning.
 */
final class Remarks {
  private static final String OWNED_MUTEX = "owned-mutex";

  private final Path file;
  private final Model<?> asked;
  private final MeaningOptions meaning;
  private final Budget budget;

  /**
   * Prepares remarks on a file.
   *
   * @param asked the model that the user asked for, or null
   */
  Remarks(Path file, Model<?> asked, MeaningOptions meaning, Budget budget) {
    this.file = file;
    this.asked = asked;
    this.meaning = meaning;
    this.budget = budget;
  }

  /**
   * Returns the remarks on a verdict.
   *
   * @param model the model that was used, or null
   * @param verdict the verdict on linearizability, or null if that was not asked
   */
  List<String> on(History history, Model<?> model, Verdict verdict) {
    List<String> remarks = new ArrayList<>();
    for (String note : history.notes()) {
      // The verdict has named the file already.
      String rest = note.startsWith(file + ":") ? note.substring((file + ":").length()) : note;
      remarks.add(rest.startsWith(" ") ? rest.strip() : "line " + rest);
    }
    if (Histories.isOfOwnRun(file)) {
      return remarks;
    }
    if (asked == null && model instanceof MapEntry && model.name().endsWith("old-value")) {
      remarks.add(
          "put answers what another put wrote, so it is taken to answer the old value; --model map"
              + " takes no notice of the answers");
    }
    if (asked == null && model instanceof Mutex && verdict instanceof Verdict.Valid) {
      owners(history, remarks);
    }
    if (verdict instanceof Verdict.Invalid && hasFinalReads(history.calls())) {
      remarks.add(
          "some reads are marked as final, so others may be allowed to be stale; --checker"
              + " final-sum judges a counter so, and --checker set-full a set");
    }
    String other = null;
    if (verdict instanceof Verdict.Invalid && meaning.initial() == null) {
      other =
          new OtherReadings(file, meaning.reading(), asked, meaning.failedCas(), budget)
              .explaining(history, model);
    }
    if (other == null || !other.endsWith(UnknownOutcome.TIMEOUTS.word())) {
      timeouts(history, remarks);
    }
    if (other != null) {
      remarks.add(other);
    }
    return remarks;
  }

  private static boolean hasFinalReads(Calls calls) {
    return IntStream.range(0, calls.size()).anyMatch(calls::isFinal);
  }

  /** Notes that a mutex has no owner, if the history would be invalid with one. */
  private void owners(History history, List<String> remarks) {
    Verdict owned =
        new Linearizability(Models.named(OWNED_MUTEX)).check(history, OtherReadings.part(budget));
    if (owned instanceof Verdict.Invalid) {
      remarks.add(
          "a client released what another had acquired, which a mutex without an owner allows;"
              + " --model "
              + OWNED_MUTEX
              + " does not");
    }
  }

  private static void timeouts(History history, List<String> remarks) {
    int count = 0;
    Call first = null;
    Calls calls = history.calls();
    for (int call = 0; call < calls.size(); call++) {
      // Few calls fail, so only these are made into objects.
      if (calls.outcome(call) == Call.Outcome.FAIL
          && UnknownOutcome.TIMEOUTS.concerns(calls.get(call))) {
        first = first == null ? calls.get(call) : first;
        count++;
      }
    }
    if (first != null) {
      remarks.add(
          (count == 1 ? "1 operation is" : count + " operations are")
              + " recorded as fail because of a time-out ("
              + first.error()
              + "); that should probably be info, since it may have taken effect: --unknown"
              + " timeouts");
    }
  }
}
