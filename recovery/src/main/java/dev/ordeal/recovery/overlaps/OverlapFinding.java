package dev.ordeal.recovery.overlaps;

import dev.ordeal.recovery.overlaps.RunAnswers.Answered;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.report.search.Diagnosis.Line;
import dev.ordeal.report.search.Diagnosis.Symptom;
import dev.ordeal.report.search.OverlapHistory;
import dev.ordeal.runner.walk.Call;
import dev.ordeal.runner.walk.WalkStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes the harm that overlapping requests have done.
 *
 * @param orders those that were tried, from the earliest place of the copy on
 */
public record OverlapFinding(Overlapped seen, Harm harm, List<Order> orders) {
  /** Returns it with these lines of the services' logs. */
  public Diagnosis diagnosis(List<Line> logs) {
    List<Line> lines = new ArrayList<>(List.of(new Line("overlap", overlap())));
    if (harm.words().isEmpty() && harm.request().equals(step().request())) {
      lines.add(
          new Line(
              "answers",
              twins(seen.answers()) + "; one at a time, " + twins(orders.get(1).last())));
    }
    harm.words().ifPresent(words -> lines.add(new Line("then", words)));
    seen.answers()
        .failure()
        .filter(any -> harm.words().isEmpty())
        .ifPresent(words -> lines.add(new Line("unusual", words)));
    lines.add(new Line("flow", seen.flow()));
    lines.addAll(logs);
    return new Diagnosis(title(), group(), lines, symptom()).with(history());
  }

  private WalkStep.Overlap step() {
    return seen.step();
  }

  private String title() {
    String copied = step().request().name();
    String until = step().until().name();
    String shows = harm.request().name();
    String atOnce =
        step().isOfAnotherUser() ? "if two users send it at once" : "if two arrive at once";
    String when = step().isTwin() ? atOnce : "if it overlaps " + until;
    return switch (harm.kind()) {
      case SERVER_ERROR ->
          shows.equals(copied)
              ? "%s gets a server error %s".formatted(copied, when)
              : shows.equals(until)
                  ? "%s gets a server error if it overlaps %s".formatted(shows, copied)
                  : "%s leads to a server error in %s %s".formatted(copied, shows, when);
      case ACCEPTED_TWICE ->
          (shows.equals(copied) && !step().isLate()) || step().isTwin()
              ? "%s is accepted twice %s".formatted(copied, atOnce)
              : "%s and %s are both accepted if they overlap"
                  .formatted(copied, shows.equals(copied) ? until : shows);
      case BACK_FROM_DELETION -> "%s still succeeds after %s has finished".formatted(shows, until);
      case OLD_DATA -> "%s returns old data after %s has finished".formatted(shows, until);
      case LOST_UPDATE -> "%s loses an update %s".formatted(copied, when);
    };
  }

  /** One cache serves many requests, so old data is known by the call that has read it. */
  private String group() {
    Call call = step().call();
    return symptom() == Symptom.OLD_DATA_AFTER_A_WRITE && call.name().contains(" ")
        ? "old data from %s in %s".formatted(call.name(), call.caller())
        : "%s in %s"
            .formatted(symptom().heading().toLowerCase(Locale.ROOT), step().request().name());
  }

  private Symptom symptom() {
    return switch (harm.kind()) {
      case SERVER_ERROR -> Symptom.SERVER_ERROR_IN_AN_OVERLAP;
      case ACCEPTED_TWICE -> Symptom.ACCEPTED_TWICE;
      case BACK_FROM_DELETION, OLD_DATA -> Symptom.OLD_DATA_AFTER_A_WRITE;
      case LOST_UPDATE -> Symptom.LOST_UPDATE;
    };
  }

  private String overlap() {
    Call call = step().call();
    String place =
        "call %s of %s".formatted(seen.callsUntilHeld().size(), seen.copy().calls().size());
    String reply =
        "waited for %s's reply to %s"
            .formatted(
                call.dependency(), call.name().isEmpty() ? place : call.name() + ", " + place);
    return step().isTwin()
        ? (step().isOfAnotherUser()
                ? "one user's ran while another's "
                : "the second ran while the first ")
            + reply
        : "%s ran while an earlier %s %s"
            .formatted(step().until().words(), step().request().words(), reply);
  }

  private String twins(RunAnswers run) {
    return Stream.of(run.find(step().request()), run.copy())
        .map(each -> each.map(found -> found.reading().words()).orElse("no answer"))
        .collect(Collectors.joining(" and "));
  }

  private OverlapHistory history() {
    List<Answered> during = seen.during();
    int whileHeld =
        seen.waiting()
            .map(name -> seen.answers().span(step().from(), name).size())
            .orElse(during.size());
    int untilHarm =
        Math.max(
            during.size(),
            harm.request().equals(step().request())
                ? 0
                : seen.answers().span(step().from(), harm.request()).size());
    boolean isOfTwins = harm.request().equals(step().request());
    List<OverlapHistory.Request> tests =
        Stream.concat(during.stream(), seen.later().stream())
            .limit(untilHarm)
            .map(each ->
                request(
                    each,
                    each.name().equals(harm.request())
                        && (!isOfTwins || each.is(Reading.Result.SERVER_ERROR))))
            .toList();
    return new OverlapHistory(
        request(
            seen.copy(), isOfTwins && tests.stream().noneMatch(OverlapHistory.Request::isWrong)),
        seen.callsUntilHeld().size(),
        tests.subList(0, whileHeld),
        seen.waiting().isPresent(),
        tests.subList(whileHeld, tests.size()),
        orders.stream().map(this::tried).toList());
  }

  private static OverlapHistory.Request request(Answered answered, boolean isWrong) {
    return new OverlapHistory.Request(
        answered.name().words(),
        answered.reading().words(),
        isWrong,
        answered.calls().stream()
            .map(call ->
                call.dependency() + ": " + (call.name().isEmpty() ? "(no name)" : call.name()))
            .toList());
  }

  private OverlapHistory.Alone tried(Order order) {
    RunAnswers run = order.last();
    return new OverlapHistory.Alone(
        order.place(),
        run.copy().orElseThrow().reading().words(),
        harm.request().words(),
        run.find(harm.request()).map(each -> each.reading().words()).orElse("not sent"),
        run.failure().isEmpty());
  }
}
