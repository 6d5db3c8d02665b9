package dev.ordeal.environments.simulated;

import dev.ordeal.environments.ObservedViolation;
import dev.ordeal.harness.target.Violation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Keeps the first violation of each invariant; later ones are usually consequences. */
final class ViolationLog {
  private final Map<String, ObservedViolation> first = new LinkedHashMap<>();

  void add(Violation violation, long now, long event) {
    first.putIfAbsent(violation.invariant(), new ObservedViolation(violation, now, event));
  }

  List<ObservedViolation> all() {
    return List.copyOf(first.values());
  }
}
