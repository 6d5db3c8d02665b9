package dev.ordeal.node.law;

import dev.ordeal.node.invariant.InvariantChecker;
import dev.ordeal.node.invariant.ProtocolInvariant;
import dev.ordeal.node.invariant.Violation;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;

/**
 * Checks the invariants of one cluster.
 *
 * @deprecated use {@link InvariantChecker}
 */
@Deprecated
public final class Laws {
  private final InvariantChecker checker;

  /** Checks every law, for groups of this size. */
  public Laws(int replicas) {
    this(replicas, EnumSet.allOf(Law.class));
  }

  /** Checks only these laws. */
  public Laws(int replicas, EnumSet<Law> checked) {
    this(new InvariantChecker(replicas, invariants(checked)));
  }

  private Laws(InvariantChecker checker) {
    this.checker = checker;
  }

  /** As {@link InvariantChecker#secondPass}. */
  public Laws again(EnumSet<Law> checked) {
    return new Laws(checker.secondPass(invariants(checked)));
  }

  /** As {@link InvariantChecker#observer}. */
  public Witness witness(String node) {
    return new Witness(checker.observer(node));
  }

  /** As {@link InvariantChecker#hasViolations}. */
  public boolean isBroken() {
    return checker.hasViolations();
  }

  /** As {@link InvariantChecker#take}. */
  public List<Breach> take() {
    return breaches(checker.take());
  }

  /** As {@link InvariantChecker#settled()}. */
  public List<Breach> settled() {
    return breaches(checker.settled());
  }

  /** As {@link InvariantChecker#settled(Collection)}. */
  public List<Breach> settled(Collection<String> healed) {
    return breaches(checker.settled(healed));
  }

  private static EnumSet<ProtocolInvariant> invariants(EnumSet<Law> laws) {
    EnumSet<ProtocolInvariant> invariants = EnumSet.noneOf(ProtocolInvariant.class);
    laws.forEach(law -> invariants.add(law.invariant()));
    return invariants;
  }

  private static List<Breach> breaches(List<Violation> violations) {
    return violations.stream()
        .map(each -> new Breach(Law.valueOf(each.invariant().name()), each.description()))
        .toList();
  }
}
