package dev.ordeal.runner.plan;

import dev.ordeal.harness.TrialPlan;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.nemesis.NemesisPlan;
import dev.ordeal.nemesis.TimedFault;
import dev.ordeal.runner.walk.InjectionText;
import dev.ordeal.runner.walk.WalkText;
import dev.ordeal.workload.settings.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads what goes wrong as written on the command line: {@code partition,kill:leader} draws from
 * these faults at random times, {@code kill:leader@5s+10s,partition@20s+5s} kills the leader from 5
 * s to 15 s and injects some partition from 20 s to 25 s.
 */
public final class NemesisText {
  private static final Pattern TIMED = Pattern.compile("([^@]+)@([^+@]+)\\+([^+@]+)");

  private NemesisText() {}

  /**
   * Reads a plan.
   *
   * @throws IllegalArgumentException with one line that names the wrong word and what is right
   */
  public static NemesisPlan parse(String text, Faults faults) {
    return parse(text, faults, Map.of());
  }

  /** Parses a nemesis whose faults may aim at roles; {@code aims} holds the nodes of each role. */
  public static NemesisPlan parse(String text, Faults faults, Map<String, List<String>> aims) {
    Optional<WalkText> walk = WalkText.parse(text);
    if (walk.isPresent()) {
      return NemesisPlan.random(text, of(walk.get(), faults, aims).faults());
    }
    if (!text.contains("@")) {
      return NemesisPlan.random(text, faults(text, faults, aims));
    }
    List<TimedFault> timetable = new ArrayList<>();
    for (String word : text.split(",", -1)) {
      Matcher matcher = TIMED.matcher(word.strip());
      if (!matcher.matches()) {
        throw new IllegalArgumentException(
            "'%s' has no time such as kill:leader@5s+10s: give a time to every fault or to none"
                .formatted(word.strip()));
      }
      timetable.add(
          fault(
              matcher.group(1),
              Durations.parse(matcher.group(2)),
              Durations.parse(matcher.group(3)),
              faults,
              aims));
    }
    return timed(timetable);
  }

  /** Returns the nemesis that takes a walk. */
  public static NemesisPlan of(WalkText walk, Faults faults, Map<String, List<String>> aims) {
    return NemesisPlan.random(walk.words(), faults(String.join(",", walk.faults()), faults, aims));
  }

  /** Reads faults, and answers an unknown one with the nearest. */
  private static List<Fault> faults(String text, Faults faults, Map<String, List<String>> aims) {
    for (String word : text.split(",", -1)) {
      checkFamily(word.strip().replaceFirst(":.*", ""), faults);
    }
    return faults.parse(text, aims);
  }

  /**
   * Checks that a family of faults exists.
   *
   * @throws IllegalArgumentException if not, with one line that names the nearest
   */
  public static void checkFamily(String name, Faults faults) {
    InjectionText.checkFamily(name, faults);
  }

  /**
   * Reads one fault that begins at a time.
   *
   * @param name one fault as on the command line: a family, alone or with a variant
   * @throws IllegalArgumentException with one line if the fault is unknown or has no duration
   */
  public static TimedFault fault(String name, Duration at, Duration length, Faults faults) {
    return fault(name, at, length, faults, Map.of());
  }

  private static TimedFault fault(
      String name, Duration at, Duration length, Faults faults, Map<String, List<String>> aims) {
    List<Fault> named = faults(name, faults, aims);
    if (named.size() != 1) {
      throw new IllegalArgumentException(
          "'" + name + "' is not a single fault: give one, such as kill:leader, for each time");
    }
    if (length.isZero()) {
      throw new IllegalArgumentException("'" + name + "' must last longer than 0");
    }
    return new TimedFault(name, named.get(0), at, length);
  }

  /**
   * Returns the plan that injects these faults at their times.
   *
   * @throws IllegalArgumentException if two faults of one family overlap: healing one would heal
   *     the other
   */
  public static NemesisPlan timed(List<TimedFault> faults) {
    List<TimedFault> ordered = new ArrayList<>(faults);
    ordered.sort(Comparator.comparing(TimedFault::at));
    for (int i = 0; i < ordered.size(); i++) {
      for (TimedFault later : ordered.subList(i + 1, ordered.size())) {
        refuseOverlap(ordered.get(i), later);
      }
    }
    return NemesisPlan.timed(
        ordered.stream().map(NemesisText::text).collect(Collectors.joining(",")), ordered);
  }

  private static void refuseOverlap(TimedFault first, TimedFault second) {
    if (first.fault().family().equals(second.fault().family())
        && second.at().compareTo(first.end()) < 0) {
      throw new IllegalArgumentException(
          "%s begins before %s ends: two faults of one family cannot be in force at once"
              .formatted(text(second), text(first)));
    }
  }

  private static String text(TimedFault fault) {
    return fault.name() + "@" + Durations.text(fault.at()) + "+" + Durations.text(fault.length());
  }

  /**
   * Rejects a fault that would begin or end after the time limit.
   *
   * @throws IllegalArgumentException with one line that names it
   */
  public static void checkWithin(NemesisPlan plan, Duration timeLimit) {
    for (TimedFault each : plan.timetable()) {
      if (each.end().compareTo(timeLimit) > 0) {
        throw new IllegalArgumentException(
            "%s ends after the time limit of %s".formatted(text(each), Durations.text(timeLimit)));
      }
    }
  }

  /** Returns whether the nemesis of a plan is a walk. */
  public static boolean walks(TrialPlan plan) {
    return walk(plan).isPresent();
  }

  /** Returns the walk of a plan. A plan keeps its nemesis as text, which only this method reads. */
  public static Optional<WalkText> walk(TrialPlan plan) {
    return WalkText.parse(plan.nemesis().text());
  }
}
