package dev.ordeal.recovery.table;

import dev.ordeal.report.search.Diagnosis;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Tells the user of suspicions and failures. Each cause is described once, as soon as its fault has
 * failed twice, and further questions with that cause add only their names.
 */
final class Findings {
  private final Consumer<Command> output;

  /** The groups of the diagnoses that have been shown, and of those that are confirmed. */
  private final Set<String> shown = new HashSet<>();

  private final Set<String> confirmed = new HashSet<>();
  private final Set<Question> named = new HashSet<>();

  Findings(Consumer<Command> output) {
    this.output = output;
  }

  private void say(String words) {
    output.accept(new Command.Say(words));
  }

  /** Hears that a cell is suspected for the first time, with a sentence and further evidence. */
  void suspected(Question cell, List<String> evidence, List<Question> alike) {
    boolean isFirst =
        alike.stream()
            .noneMatch(
                other -> named.contains(other) || other.isSettledAs(outcome -> !outcome.isPass()));
    if (isFirst) {
      named.add(cell);
      say("suspected: %s: %s".formatted(cell.fault().name(), String.join("\n  ", evidence)));
    }
  }

  /** Shows the failure of an open question, if it is understood and has been seen twice. */
  void explainIfRepeated(Question question, List<Question> alike) {
    int failures =
        question.hasFirstLook()
            ? question.suspectedTrials()
            : alike.stream()
                .filter(other -> other.isOpen() || other.isConfirmed())
                .mapToInt(Question::suspectedTrials)
                .sum();
    // One trial of an overlap has already shown its harm twice. One that reads writes back has
    // compared them with those of other users.
    Optional<Diagnosis> likely =
        question
            .likelyDiagnosis()
            .filter(found ->
                failures >= 2 || question.fault().repeatsItself() || !found.writes().isEmpty());
    if (likely.isPresent() && shown.add(likely.get().group())) {
      named.add(question);
      question.markShown();
      output.accept(new Command.Show(likely.get(), /* isConfirmed= */ false));
    }
  }

  /** Hears that a question has its answer. */
  void settled(Question question) {
    Question.Answer answer = question.answer().orElseThrow();
    String name = question.fault().name();
    Optional<Diagnosis> found = answer.trial().finding();
    if (!answer.result().outcome().isFailure()) {
      // Another question with that cause must be shown anew.
      question
          .likelyDiagnosis()
          .map(Diagnosis::group)
          .filter(group -> named.contains(question) && !confirmed.contains(group))
          .ifPresent(shown::remove);
      if (named.remove(question)) {
        say(
            answer.result().outcome().isPass()
                ? "no longer suspected: %s: %s".formatted(name, answer.result().words())
                : "not confirmed: " + name);
      }
    } else if (answer.trial().provesFailure() && found.isPresent()) {
      if (!confirmed.add(found.get().group())) {
        say("the same failure: " + name);
      } else if (shown.add(found.get().group())) {
        output.accept(new Command.Show(found.get(), /* isConfirmed= */ true));
      } else {
        say("confirmed: " + found.get().title());
      }
    }
  }

  /** Returns the failures that have been shown, and still wait for their verdict. */
  List<Diagnosis> pending(Stream<Question> open) {
    Set<String> listed = new HashSet<>(confirmed);
    return open.flatMap(each -> each.likelyDiagnosis().stream())
        .filter(each -> shown.contains(each.group()) && listed.add(each.group()))
        .toList();
  }
}
