package dev.ordeal.recovery.flows;

import dev.ordeal.recovery.calls.Answer;
import dev.ordeal.recovery.overlaps.Reading;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The usual answer to a step. A status says too little, since many services send their errors with
 * 200.
 *
 * @param pairs those of {@link Answer#pairs} that it always has
 * @param echoes the variables whose values it shows
 * @param waits whether the answer has been seen to become usual only after a while
 * @param patienceNanos how long that may take
 */
record Expectation(
    Answer recorded, Set<String> pairs, Set<Variable> echoes, boolean waits, long patienceNanos) {
  Fit fitOf(Answer answer, boolean isRead, Map<Variable, String> values) {
    Set<String> ofVariables =
        values.keySet().stream().map(Variable::recorded).collect(Collectors.toSet());
    if (answer.status() != recorded.status()
        || (recorded.isWhole() && answer.isRead() && !answer.isWhole())
        || !(Reading.isLike(answer, recorded, ofVariables)
            || (isRead && answer.isListLike(recorded)))) {
      return Fit.UNLIKE;
    } else if (!answer.isRead()) {
      return Fit.USUAL;
    }
    Set<String> lacking = new HashSet<>(pairs);
    lacking.removeAll(answer.pairs());
    if (!showsEchoes(answer, values)
        || lacking.stream().anyMatch(pair -> pair.chars().noneMatch(Character::isDigit))) {
      return Fit.LACKING;
    }
    return lacking.isEmpty() ? Fit.USUAL : Fit.OTHER_NUMBERS;
  }

  boolean showsEchoes(Answer answer, Map<Variable, String> values) {
    return echoes.stream().allMatch(each -> shows(answer, each, values));
  }

  private static boolean shows(Answer answer, Variable variable, Map<Variable, String> values) {
    return !values.containsKey(variable) || answer.body().contains(values.get(variable));
  }

  /** Returns it without what a sound stack has now left out. */
  Expectation narrowed(Answer answer, Map<Variable, String> values, boolean hasWaited) {
    return new Expectation(
        recorded,
        pairs.stream().filter(answer.pairs()::contains).collect(Collectors.toSet()),
        echoes.stream().filter(each -> shows(answer, each, values)).collect(Collectors.toSet()),
        waits || hasWaited,
        patienceNanos);
  }
}
