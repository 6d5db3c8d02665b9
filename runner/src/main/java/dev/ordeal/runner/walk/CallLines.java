package dev.ordeal.runner.walk;

import dev.ordeal.report.search.CallFault;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The lines of a scenario that break a call, or hold it while requests overlap. */
final class CallLines {
  static final String LEARN = "learn-calls";
  private static final Pattern LEARN_START =
      Pattern.compile(LEARN + " +of +(\\S+) +after +its +start");

  /** The words that these lines begin with. */
  static final List<String> WORDS =
      Stream.concat(
              Stream.of(LEARN, WalkStep.Overlap.WORD),
              Stream.of(CallFault.values()).map(CallFault::word))
          .toList();

  private static final String COUNT = "[1-9]\\d{0,3}";
  private static final Pattern FORM =
      Pattern.compile(
          ("(?<fault>\\S+) +\"(?<name>[^\"]*)\"(?: +#(?<number>N))?"
                  + " +from +(?<caller>[^\\s,]+) +to +(?<dependency>[^\\s,]+)"
                  + "(?<once> +after +its +start|(?<fresh> +on +a +fresh +stack))?"
                  + "(?: +(?<when>in|after) +\"(?<request>[^\"]*)\"(?: +#(?<place>N))?"
                  + "(?:, +or +call +(?<position>N))?)?"
                  + "(?:, +(?<span>until|during) +\"(?<until>[^\"]*)\"(?: +#(?<later>N))?)?"
                  + "(?<rival>, +by +another +user)?"
                  + "(?:, +in +(?<runs>0|N) +runs)?(?:, +resent +(?<resends>N) +times)?")
              .replace("N)", COUNT + ")"));

  private CallLines() {}

  static String of(WalkStep.OfCalls step) {
    if (step instanceof WalkStep.Overlap overlap) {
      return WalkStep.Overlap.WORD
          + of(overlap.call())
          + (overlap.isTwin()
              ? ""
              : (overlap.isLate() ? ", during " : ", until ") + of(overlap.until()))
          + (overlap.isOfAnotherUser() ? ", by another user" : "");
    }
    if (!(step instanceof WalkStep.BreakCall broken)) {
      return step instanceof WalkStep.LearnStart start
          ? "%s of %s after its start".formatted(LEARN, start.service())
          : LEARN;
    }
    return broken.way().word()
        + of(broken.call())
        + (broken.position().isEmpty() ? "" : ", or call " + broken.position().getAsInt())
        + (broken.runs() == 1 ? "" : ", in " + broken.runs() + " runs")
        + (broken.resends() == 0 ? "" : ", resent " + broken.resends() + " times");
  }

  private static String of(Call call) {
    return " \"%s\" #%s from %s to %s%s"
        .formatted(
            call.name(),
            call.number(),
            call.caller(),
            call.dependency(),
            switch (call.when()) {
              case IN_RUN -> call.request().map(each -> " in " + of(each)).orElse("");
              case AFTER_REQUEST -> " after " + of(call.request().orElseThrow());
              case AFTER_START -> " after its start";
              case AT_FIRST_USE -> " on a fresh stack";
            });
  }

  private static String of(Call.Request request) {
    return "\"%s\" #%s".formatted(request.name(), request.number());
  }

  static WalkStep read(String line) {
    if (line.equals(LEARN)) {
      return new WalkStep.LearnCalls();
    }
    Matcher start = LEARN_START.matcher(line);
    if (start.matches()) {
      return new WalkStep.LearnStart(start.group(1));
    }
    Matcher form = FORM.matcher(line);
    if (line.startsWith(WalkStep.Overlap.WORD)) {
      return overlap(line, form);
    }
    Optional<CallFault> way =
        Stream.of(CallFault.values())
            .filter(each -> form.matches() && each.word().equals(form.group("fault")))
            .findFirst();
    if (way.isEmpty()
        || form.group("until") != null
        || form.group("rival") != null
        || (form.group("once") != null && form.group("when") != null)) {
      throw new IllegalArgumentException(
          "expected a line such as 'drop-call \"COMMIT\" #1 from web to db in \"POST /notes\" #1', found '%s'"
              .formatted(line));
    }
    if (way.get().isErrorAnswer() && !form.group("name").contains(" /")) {
      throw new IllegalArgumentException(
          "%s needs a call in plain HTTP, such as \"GET /keys\", found \"%s\""
              .formatted(way.get().word(), form.group("name")));
    }
    return new WalkStep.BreakCall(
        way.get(),
        call(form),
        count(form, "position").map(OptionalInt::of).orElse(OptionalInt.empty()),
        count(form, "runs").orElse(1),
        count(form, "resends").orElse(0));
  }

  private static WalkStep overlap(String line, Matcher form) {
    if (!form.matches()
        || !"in".equals(form.group("when"))
        || (form.group("rival") != null && form.group("until") != null)
        || Stream.of("once", "position", "runs", "resends")
            .anyMatch(part -> form.group(part) != null)) {
      throw new IllegalArgumentException(
          "expected a line such as 'overlap \"SELECT notes\" #1 from web to db in \"GET /notes/*\" #1, until \"PUT /notes/*\" #1', found '%s'"
              .formatted(line));
    }
    Call call = call(form);
    return new WalkStep.Overlap(
        call,
        request(form, "until", "later").or(call::request).orElseThrow(),
        "during".equals(form.group("span")),
        form.group("rival") != null);
  }

  private static Call call(Matcher form) {
    return new Call(
        request(form, "request", "place"),
        form.group("caller"),
        form.group("dependency"),
        form.group("name"),
        count(form, "number").orElse(1),
        form.group("once") != null
            ? (form.group("fresh") != null ? Call.When.AT_FIRST_USE : Call.When.AFTER_START)
            : "after".equals(form.group("when")) ? Call.When.AFTER_REQUEST : Call.When.IN_RUN);
  }

  private static Optional<Call.Request> request(Matcher form, String name, String number) {
    return Optional.ofNullable(form.group(name))
        .map(text -> new Call.Request(text, count(form, number).orElse(1)));
  }

  private static Optional<Integer> count(Matcher form, String group) {
    return Optional.ofNullable(form.group(group)).map(Integer::valueOf);
  }
}
