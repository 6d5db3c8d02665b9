package dev.ordeal.nemesis;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** A fault whose victims are chosen: how to inject it into a cluster and how to heal it. */
public interface FaultInjection {

  /** Returns the family of the fault: {@code partition}, {@code kill}, … */
  String family();

  /** Returns what is broken, for people: {@code halves: n1 n2 | n3 n4 n5}. */
  String what();

  /** Returns as JSON everything needed to repeat this injection, including its {@code nodes}. */
  Map<String, Object> details();

  /**
   * Returns whether both can be in force at once and end separately. By default two injections of
   * the same family cannot: a second partition, for example, replaces the first.
   */
  default boolean goesWith(FaultInjection other) {
    return !family().equals(other.family());
  }

  /** Injects the fault and completes with the observed effect. */
  CompletionStage<Evidence> inject(Cluster cluster);

  /**
   * Returns an effect that has shown only since the fault was injected. It is asked before the
   * fault heals.
   */
  default Optional<Evidence> effectSoFar() {
    return Optional.empty();
  }

  /**
   * Heals the fault and completes with the observed effect. Healing a fault that was never injected
   * is not an error.
   */
  CompletionStage<Evidence> heal(Cluster cluster);
}
