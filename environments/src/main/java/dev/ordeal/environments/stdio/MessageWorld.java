package dev.ordeal.environments.stdio;

import dev.ordeal.environments.ObservedViolation;
import dev.ordeal.environments.Trace;
import dev.ordeal.environments.TrialLoop;
import dev.ordeal.environments.simulated.machine.MachineWorld;
import dev.ordeal.harness.target.Violation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The clock of a cluster, and the record of its events and of broken protocol rules. */
final class MessageWorld implements MachineWorld {
  private static final long FNV_START = 0xcbf2_9ce4_8422_2325L;
  private static final long FNV_PRIME = 0x0000_0100_0000_01b3L;

  private final TrialLoop loop;

  /** Kept in virtual time only, to find where two runs of a trial differ; else null. */
  private final List<String> steps;

  private final Map<String, ObservedViolation> violations = new LinkedHashMap<>();
  private long hash = FNV_START;
  private long events;

  MessageWorld(TrialLoop loop, boolean isVirtual) {
    this.loop = loop;
    this.steps = isVirtual ? new ArrayList<>() : null;
  }

  @Override
  public TrialLoop loop() {
    return loop;
  }

  @Override
  public void note(String what, String where, long detail) {
    step(what + " " + where + (detail == 0 ? "" : " " + detail));
  }

  /** Records an event. */
  void step(String words) {
    events++;
    if (steps != null) {
      String step = String.format(Locale.ROOT, "%.6f s: %s", now() / 1e9, words);
      steps.add(step);
      for (int i = 0; i < step.length(); i++) {
        hash = (hash ^ step.charAt(i)) * FNV_PRIME;
      }
    }
  }

  Trace trace() {
    return new Trace(String.format(Locale.ROOT, "%016x", hash), events);
  }

  List<String> steps() {
    return steps == null ? List.of() : Collections.unmodifiableList(steps);
  }

  /** Records that a node broke a rule, if it is the first time for this rule. */
  void violated(Rule rule, String observed) {
    violations.computeIfAbsent(
        rule.word(),
        word ->
            new ObservedViolation(new Violation(word, rule.sentence(), observed), now(), events));
  }

  List<ObservedViolation> violations() {
    return List.copyOf(violations.values());
  }
}
