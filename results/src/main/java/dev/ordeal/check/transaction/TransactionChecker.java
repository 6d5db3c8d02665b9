package dev.ordeal.check.transaction;

import dev.ordeal.check.Budget;
import dev.ordeal.check.Checker;
import dev.ordeal.check.Findings;
import dev.ordeal.check.SucceededOperations;
import dev.ordeal.check.Verdict;
import dev.ordeal.check.explain.Phrases;
import dev.ordeal.history.Calls;
import dev.ordeal.history.History;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Decides whether transactions kept an isolation level. If not, it also finds the weakest level
 * that they broke and the strongest that they kept.
 */
public final class TransactionChecker implements Checker {
  /** The name on the command line. */
  public static final String NAME = "transactions";

  private final IsolationLevel asked;

  /** Checks against the strongest level. */
  public TransactionChecker() {
    this(IsolationLevel.STRICT_SERIALIZABLE);
  }

  /** Checks against this level. */
  public TransactionChecker(IsolationLevel asked) {
    this.asked = asked;
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String description() {
    return "transactions keep their isolation level";
  }

  @Override
  public Verdict check(History history, Budget budget) {
    return SucceededOperations.proven(decide(history, budget), history);
  }

  private Verdict decide(History history, Budget budget) {
    long begun = System.nanoTime();
    Calls calls = history.calls();
    long deadline = budget.deadline(begun);
    Judgement judgement = new Judgement(calls, () -> System.nanoTime() > deadline);
    TransactionProof proof = proof(judgement);
    Findings findings =
        Findings.of(
                NAME,
                calls.size(),
                calls.countIndeterminate(),
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun))
            .with(proof);
    if (proof.valid()) {
      long ordered = count(proof.holds().get(asked));
      return new Verdict.Valid(
          Phrases.capitalized(asked.word())
              + ": "
              + asked.promise()
              + ". An order of the "
              + Phrases.count(ordered, "transaction")
              + (ordered < calls.size() ? " that took effect" : "")
              + " proves it."
              + ignored(judgement),
          findings,
          List.of());
    }
    if (proof.contradiction() == null) {
      return new Verdict.Unknown(
          "It is not known whether the history is "
              + asked.word()
              + ": "
              + judgement.of(asked).open()
              + "."
              + kept(proof)
              + ignored(judgement),
          findings);
    }
    return new Verdict.Invalid(
        proof.story().anomaly().headline() + " " + levels(proof) + ignored(judgement),
        findings,
        null,
        proof.story().anomaly());
  }

  /** Counts the transactions of an order, which may have each at its begin and at its commit. */
  private long count(int[] order) {
    return asked.snapshots() ? order.length / 2 : order.length;
  }

  /** Also decides the weaker levels if the one asked for does not hold. */
  private TransactionProof proof(Judgement judgement) {
    Decision decision = judgement.of(asked);
    if (decision.order() != null) {
      return new TransactionProof(
          judgement.transactions(),
          asked,
          Map.of(asked, decision.order()),
          null,
          null,
          List.of(),
          null);
    }
    Map<IsolationLevel, int[]> holds = new EnumMap<>(IsolationLevel.class);
    List<IsolationLevel> open = new ArrayList<>();
    IsolationLevel refuted = null;
    for (IsolationLevel level : IsolationLevel.values()) {
      if (!asked.implies(level) || (refuted != null && level.implies(refuted))) {
        continue;
      }
      Decision each = judgement.of(level);
      if (each.order() != null) {
        holds.keySet().removeIf(level::implies);
        holds.put(level, each.order());
      } else if (each.contradiction() == null) {
        open.add(level);
      } else if (refuted == null) {
        refuted = level;
      }
    }
    Contradiction found = refuted == null ? null : judgement.of(refuted).contradiction();
    return new TransactionProof(
        judgement.transactions(),
        asked,
        holds,
        refuted,
        found,
        open,
        found == null ? null : new Storyteller(judgement.transactions(), refuted, found).story());
  }

  /** Says which of the versions that the system reported were of no use. */
  private static String ignored(Judgement judgement) {
    Set<Integer> keys = judgement.reported().ignored();
    return keys.isEmpty()
        ? ""
        : " The versions that the system reported of "
            + ValueWords.key(judgement.transactions().key(keys.iterator().next()))
            + (keys.size() > 1 ? " and " + Phrases.count(keys.size() - 1, "other key") : "")
            + " are incomplete or contradict one another, and were ignored.";
  }

  private String levels(TransactionProof proof) {
    return Phrases.capitalized(proof.refuted().word())
        + " is broken"
        + (proof.refuted() == asked ? "" : ", and so is " + asked.word())
        + " ("
        + proof.contradiction().name()
        + ")."
        + kept(proof);
  }

  private static String kept(TransactionProof proof) {
    List<IsolationLevel> open =
        proof.open().stream().filter(level -> level != proof.asked()).toList();
    return (proof.holds().isEmpty()
            ? open.isEmpty() ? " No weaker level is kept." : ""
            : " Kept: " + words(proof.holds().keySet()) + ".")
        + (open.isEmpty() ? "" : " Not decided: " + words(open) + ".");
  }

  private static String words(Collection<IsolationLevel> levels) {
    return levels.stream().map(IsolationLevel::word).collect(Collectors.joining(" and "));
  }
}
