package dev.ordeal.nemesis;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Names the {@link OperatorAction}s that a walk may take. Only a walk can choose them, since their
 * order matters.
 *
 * @param kind one of {@link #KINDS} or the name of a task; empty for all that the target offers
 */
public record ActionFault(Optional<String> kind) implements Fault {
  public static final String FAMILY = "action";
  public static final String UPGRADE = "upgrade";
  public static final String ROLLBACK = "rollback";
  public static final String RESTART = "restart";
  public static final String MEMBERS = "members";

  /** Stands for all tasks of the target. */
  public static final String MAINTENANCE = "maintenance";

  /** The kinds that are no tasks. */
  public static final List<String> KINDS =
      List.of(UPGRADE, ROLLBACK, RESTART, MEMBERS, MAINTENANCE);

  /** All that the target offers. */
  public static final ActionFault ALL = new ActionFault(Optional.empty());

  /** Returns a kind as on the command line. */
  public static String word(String kind) {
    return FAMILY + ":" + kind;
  }

  @Override
  public String family() {
    return FAMILY;
  }

  @Override
  public String description() {
    return "in a walk, do what an operator does: "
        + String.join(", ", KINDS)
        + ", or one task of the target";
  }

  @Override
  public Set<Capability> needs() {
    return Set.of(Capability.ACTION);
  }

  @Override
  public boolean isTolerable() {
    return false;
  }

  @Override
  public Fault only(String variant) {
    return new ActionFault(Optional.of(variant));
  }

  @Override
  public FaultInjection choose(FaultContext context, RandomGenerator random) {
    throw new IllegalStateException("only a walk chooses actions");
  }

  @Override
  public FaultInjection repeat(String what, Map<String, Object> json) {
    InjectionDetails details = new InjectionDetails(FAMILY, json);
    return new OperatorAction(
        Variants.find(
            FAMILY,
            details.word("verb"),
            List.of(OperatorAction.Verb.values()),
            OperatorAction.Verb::word),
        details.word("kind"),
        details.nodes().get(0));
  }
}
