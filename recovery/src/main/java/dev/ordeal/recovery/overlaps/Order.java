package dev.ordeal.recovery.overlaps;

import dev.ordeal.recovery.overlaps.RunAnswers.Answered;
import dev.ordeal.runner.walk.Call;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Runs of a flow in which no requests have overlapped, and a copy was sent at the same place.
 *
 * @param place such as {@code after PUT /notes/*}
 */
public record Order(String place, List<RunAnswers> runs) {
  /** A value in the answer to a request or to its copy. */
  public record Field(Call.Request request, String path) {}

  public Order with(RunAnswers run) {
    return new Order(place, Stream.concat(runs.stream(), Stream.of(run)).toList());
  }

  RunAnswers last() {
    return runs.get(runs.size() - 1);
  }

  /** Returns the answer to a request, if it has had the same result in every run. */
  Optional<Reading> reading(Call.Request name) {
    return steady(run -> run.find(name));
  }

  Optional<Reading> readingOfCopy() {
    return steady(RunAnswers::copy);
  }

  private Optional<Reading> steady(Function<RunAnswers, Optional<Answered>> which) {
    return which
        .apply(last())
        .map(Answered::reading)
        .filter(reading ->
            runs.stream()
                .allMatch(
                    run -> which.apply(run).filter(each -> each.is(reading.result())).isPresent()));
  }

  boolean alwaysPasses() {
    return runs.stream().allMatch(run -> run.failure().isEmpty());
  }

  /** Returns the values that change from run to run. */
  public Set<Field> varying() {
    Set<Field> fields = new HashSet<>();
    for (RunAnswers run : runs.subList(0, runs.size() - 1)) {
      run.tests().forEach(each -> addDifferences(fields, each, last().find(each.name())));
      run.copy().ifPresent(each -> addDifferences(fields, each, last().copy()));
    }
    return fields;
  }

  private static void addDifferences(Set<Field> fields, Answered one, Optional<Answered> other) {
    other.filter(each -> each.is(one.reading().result())).stream()
        .flatMap(each -> each.reading().differences(one.reading()))
        .forEach(path -> fields.add(new Field(one.name(), path)));
  }
}
