package dev.ordeal.harness.walk;

import dev.ordeal.report.search.CallFault;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The lines of a scenario that break a call. */
final class CallLines {
  static final String LEARN = "learn-calls";

  /** The words that these lines begin with. */
  static final List<String> WORDS =
      Stream.concat(Stream.of(LEARN), Stream.of(CallFault.values()).map(CallFault::word)).toList();

  private static final String COUNT = "[1-9]\\d{0,3}";
  private static final Pattern FORM =
      Pattern.compile(
          ("(?<fault>\\S+) +\"(?<name>[^\"]*)\"(?: +#(?<number>N))?"
                  + " +from +(?<caller>[^\\s,]+) +to +(?<dependency>[^\\s,]+)"
                  + "(?: +in +\"(?<request>[^\"]*)\"(?: +#(?<place>N))?"
                  + "(?:, +or +call +(?<position>N))?)?"
                  + "(?:, +in +(?<runs>0|N) +runs)?(?:, +resent +(?<resends>N) +times)?")
              .replace("N)", COUNT + ")"));

  private CallLines() {}

  static String of(WalkStep.BreakCall step) {
    Call call = step.call();
    return "%s \"%s\" #%s from %s to %s%s%s%s%s"
        .formatted(
            step.way().word(),
            call.name(),
            call.number(),
            call.caller(),
            call.dependency(),
            call.request()
                .map(each -> " in \"%s\" #%s".formatted(each.name(), each.number()))
                .orElse(""),
            step.position().isEmpty() ? "" : ", or call " + step.position().getAsInt(),
            step.runs() == 1 ? "" : ", in " + step.runs() + " runs",
            step.resends() == 0 ? "" : ", resent " + step.resends() + " times");
  }

  static WalkStep read(String line) {
    if (line.equals(LEARN)) {
      return new WalkStep.LearnCalls();
    }
    Matcher form = FORM.matcher(line);
    Optional<CallFault> way =
        Stream.of(CallFault.values())
            .filter(each -> form.matches() && each.word().equals(form.group("fault")))
            .findFirst();
    if (way.isEmpty()) {
      throw new IllegalArgumentException(
          "expected a line such as 'drop-call \"COMMIT\" #1 from web to db in \"POST /notes\" #1', found '%s'"
              .formatted(line));
    }
    return new WalkStep.BreakCall(
        way.get(),
        new Call(
            Optional.ofNullable(form.group("request"))
                .map(name -> new Call.Request(name, count(form, "place").orElse(1))),
            form.group("caller"),
            form.group("dependency"),
            form.group("name"),
            count(form, "number").orElse(1)),
        count(form, "position").map(OptionalInt::of).orElse(OptionalInt.empty()),
        count(form, "runs").orElse(1),
        count(form, "resends").orElse(0));
  }

  private static Optional<Integer> count(Matcher form, String group) {
    return Optional.ofNullable(form.group(group)).map(Integer::valueOf);
  }
}
