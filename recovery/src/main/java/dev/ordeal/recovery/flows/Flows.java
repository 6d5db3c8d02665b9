package dev.ordeal.recovery.flows;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.runner.walk.Call;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What Ordeal can send in place of the tests. Immutable.
 *
 * @param byStep the flow of each step that has one, by the step's number
 * @param alone the numbers of the steps that only one user at a time may send, and only if it goes
 *     on to the end of its flow
 * @param recordedReads reads with the values of the tests, which only their own copy may know
 * @param readBacks the writes whose effect a read shows
 * @param leftOut the requests that have no flow, each with the reason
 */
public record Flows(
    NavigableMap<Integer, Flow> byStep,
    Set<Integer> alone,
    List<Flow> recordedReads,
    List<ReadBack> readBacks,
    Map<Call.Request, String> leftOut) {
  private Stream<Step> steps() {
    return byStep.entrySet().stream()
        .flatMap(each ->
            each.getValue().steps().stream().filter(step -> step.number() == each.getKey()));
  }

  /** Returns the whole flow of a request that is named as for an overlap. */
  public Optional<Flow> around(Call.Request request) {
    return steps()
        .filter(each -> each.name().equals(request))
        .findFirst()
        .map(each -> byStep.get(each.number()));
  }

  /**
   * Returns the names of a request's flow from that request on, by each request that has a flow.
   */
  public Map<Call.Request, List<Call.Request>> sequels() {
    return steps()
        .collect(
            Collectors.toMap(
                Step::name,
                step ->
                    byStep.get(step.number()).steps().stream()
                        .dropWhile(each -> each.number() < step.number())
                        .map(Step::name)
                        .toList()));
  }

  /** Returns the writes that a second user can send for the same record. */
  public Set<Call.Request> contested() {
    return steps()
        .filter(each -> !each.isRead() && !alone.contains(each.number()))
        .filter(each -> Rival.of(byStep.get(each.number()), each).isPresent())
        .map(Step::name)
        .collect(Collectors.toSet());
  }

  /** Returns the requests that have a flow, named as for a call. */
  public Set<Call.Request> requests() {
    return steps().map(each -> each.requestOfRun()).collect(Collectors.toSet());
  }

  /**
   * Returns the shortest flow that shows the effect of a call's request, if it may be cut short.
   */
  public Optional<Flow> showing(Call.Request request) {
    return steps()
        .filter(each -> each.requestOfRun().equals(request))
        .findFirst()
        .map(each -> byStep.get(each.number()).upTo(each))
        .filter(flow -> flow.steps().stream().noneMatch(each -> alone.contains(each.number())));
  }

  /**
   * Returns few flows that together send each kind of request, and that many users can follow at
   * once. A request that the tests expect to be refused is left out, since it may lock an account.
   */
  public List<Flow> forTraffic() {
    Set<String> covered = new HashSet<>();
    List<Flow> chosen = new ArrayList<>();
    List<Flow> rest =
        byStep.values().stream()
            .distinct()
            .map(flow -> flow.without(step -> step.isRefused() || alone.contains(step.number())))
            .toList();
    ToLongFunction<Flow> news =
        flow -> kindsOf(flow).filter(kind -> !covered.contains(kind)).count();
    while (rest.stream().anyMatch(flow -> news.applyAsLong(flow) > 0)) {
      chosen.add(Collections.max(rest, Comparator.comparingLong(news)));
      kindsOf(chosen.getLast()).forEach(covered::add);
    }
    return List.copyOf(chosen);
  }

  /** A read that waits for an effect shows more than the same read at once. */
  private static Stream<String> kindsOf(Flow flow) {
    return flow.steps().stream()
        .map(each -> each.name().name() + (each.waits() ? ", waiting" : ""))
        .distinct();
  }

  /** Says how many requests it has learned. */
  public String words() {
    if (byStep.isEmpty()) {
      return "Ordeal has no flow for any request of the tests";
    }
    return "Ordeal has learned %s of the %s of the tests, as %s"
        .formatted(
            Phrases.number(byStep.size()),
            Phrases.count(byStep.size() + leftOut.size(), "request"),
            Phrases.count(byStep.values().stream().distinct().count(), "flow"));
  }

  /** Names the kinds of writes whose loss in a fault Ordeal would not notice. */
  public List<String> unreadWrites() {
    Set<String> shown =
        readBacks.stream()
            .flatMap(ReadBack::shownWrites)
            .map(each -> each.name().name())
            .collect(Collectors.toSet());
    return steps()
        .filter(each -> !each.isRead() && !each.isRefused())
        .map(each -> each.name().name())
        .filter(name -> !shown.contains(name))
        .distinct()
        .toList();
  }

  /** Names the other requests, in one line for each reason. */
  public List<String> reasons() {
    Map<String, List<String>> names = new LinkedHashMap<>();
    leftOut.forEach(
        (name, why) -> names.computeIfAbsent(why, any -> new ArrayList<>()).add(name.words()));
    return names.entrySet().stream()
        .map(each ->
            "not learned, since %s: %s"
                .formatted(each.getKey(), String.join(", ", each.getValue())))
        .toList();
  }
}
