package dev.ordeal.recovery.flows;

import dev.ordeal.recovery.calls.Exchange;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The steps of a run of the tests, with the dependencies between them. */
record Script(List<Step> steps) {
  private static final Pattern LOGOUT =
      Pattern.compile("(?i).*(?:(?:log|sign)[_-]?o(?:ut|ff)|session).*");
  private static final Pattern RESET =
      Pattern.compile("(?i).*(?<![a-z])(?:reset|flush|truncate|purge|wipe|clear|clean).*");
  private static final Pattern NEW_PASSWORD =
      Pattern.compile("(?is)^\\S++ \\S*passw|^(?:PUT|PATCH) .*passw|(?:new|old|current)[_-]?passw");

  /** Returns the numbers of a step and of the earlier ones whose values it needs. */
  private NavigableSet<Integer> withNeeds(Collection<Integer> numbers) {
    NavigableSet<Integer> all = new TreeSet<>(numbers);
    Deque<Integer> open = new ArrayDeque<>(numbers);
    while (!open.isEmpty()) {
      steps.get(open.remove()).uses().map(Variable::step).filter(all::add).forEach(open::add);
    }
    return all;
  }

  /** Returns whether a step concerns a record or a user that an earlier step has created. */
  private boolean isOnOwnData(Step step, Set<Variable> subjects) {
    return withNeeds(List.of(step.number())).headSet(step.number()).stream()
        .map(steps::get)
        .anyMatch(each -> !each.isRead() && introduces(each, subjects));
  }

  private static boolean introduces(Step step, Set<Variable> among) {
    return Stream.concat(step.subjects(), step.gives().keySet().stream())
        .anyMatch(each -> each.step() == step.number() && among.contains(each));
  }

  private Set<Variable> subjects() {
    return steps.stream().flatMap(Step::subjects).collect(Collectors.toSet());
  }

  /**
   * Returns the steps that must not be sent, each with the reason. A flow may end after any step,
   * and so could not undo them as the tests do.
   */
  Map<Integer, String> harmful() {
    Set<Variable> subjects = subjects();
    Map<Integer, String> harmful = new HashMap<>();
    for (Step step : steps) {
      if (step.isRead() || step.isRefused() || isOnOwnData(step, subjects)) {
        continue;
      }
      Exchange request = step.recorded().first();
      if (NEW_PASSWORD.matcher(request.line() + "\n" + request.body()).find()) {
        harmful.put(step.number(), "it changes a password that the tests need");
      } else if (RESET.matcher(step.name().name()).matches()) {
        harmful.put(step.number(), "it may delete the data of all users");
      } else if (step.recorded().namesDeletion()
          && !LOGOUT.matcher(step.name().name()).matches()
          && !deletesFixedName(step)) {
        harmful.put(step.number(), "it deletes what no request of the tests has created");
      }
    }
    return harmful;
  }

  private boolean deletesFixedName(Step deletion) {
    String name = deletion.recorded().first().lastSegment();
    return steps.subList(0, deletion.number()).stream()
        .filter(each -> !each.isRead())
        .map(each -> each.recorded().first())
        .anyMatch(write ->
            write.lastSegment().equals(name)
                || Vocabulary.VALUE
                    .matcher(write.body())
                    .results()
                    .anyMatch(value -> value.group().equalsIgnoreCase(name)));
  }

  /**
   * Returns the writes to shared data that a later one may undo, as with a setting that is turned
   * on and off. Only the last leaves the data as each run of the tests does.
   */
  Set<Integer> switches() {
    Set<Variable> subjects = subjects();
    List<Step> shared =
        steps.stream()
            .filter(each -> !each.isRead() && !each.isRefused() && each.gives().isEmpty())
            .filter(each -> !introduces(each, subjects) && !isOnOwnData(each, subjects))
            .filter(each -> !LOGOUT.matcher(each.name().name()).matches())
            .toList();
    return shared.stream()
        .filter(each -> !each.recorded().isSameAs(shared.getLast().recorded().first()))
        .map(Step::number)
        .collect(Collectors.toSet());
  }

  /**
   * Divides the steps by the records that they concern, which mostly gives one part for each test.
   * A step that names no record belongs to the one before it.
   */
  Collection<List<Integer>> stories() {
    Set<Variable> subjects = subjects();
    int[] parents = IntStream.range(0, steps.size()).toArray();
    for (Step step : steps) {
      List<Integer> others = step.subjects().map(Variable::step).toList();
      boolean namesRecord = !others.isEmpty() || introduces(step, subjects);
      for (int other : namesRecord ? others : List.of(Math.max(0, step.number() - 1))) {
        parents[root(parents, step.number())] = root(parents, other);
      }
    }
    return IntStream.range(0, steps.size())
        .boxed()
        .collect(
            Collectors.groupingBy(
                number -> root(parents, number), LinkedHashMap::new, Collectors.toList()))
        .values();
  }

  private static int root(int[] parents, int number) {
    int root = number;
    while (parents[root] != root) {
      root = parents[root];
    }
    return root;
  }

  /**
   * Cuts the flow of one story out of the whole run. It includes the steps that the story needs.
   */
  Flow flowOf(List<Integer> story, Flow whole) {
    Set<Integer> all = withNeeds(story);
    return new Flow(
        whole.steps().stream().filter(each -> all.contains(each.number())).toList(),
        all.stream()
            .filter(number -> Collections.disjoint(withNeeds(List.of(number)), story))
            .collect(Collectors.toSet()));
  }
}
