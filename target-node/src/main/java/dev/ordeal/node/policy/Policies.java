package dev.ordeal.node.policy;

import dev.ordeal.node.eventual.EventualRules;
import dev.ordeal.node.paxos.Rules;
import dev.ordeal.node.ring.Placement;
import dev.ordeal.node.storage.LogRules;
import java.util.Objects;
import java.util.Optional;

/**
 * The replaceable decisions of a node.
 *
 * @param plant the id of the planted bug; empty for a correct node
 * @param rules the decisions of the protocol and the state machine
 * @param log the decisions of the log on disk
 * @param placement places partitions on members
 * @param links the decisions of the links between nodes
 * @param eventual the decisions about keys without consensus
 */
public record Policies(
    Optional<String> plant,
    Rules rules,
    LogRules log,
    Placement placement,
    LinkRules links,
    EventualRules eventual) {

  /** The policies of a correct node. */
  public static final Policies CORRECT =
      new Policies(
          Optional.empty(),
          Rules.PAXOS,
          LogRules.CORRECT,
          Placement.CONSISTENT,
          LinkRules.CORRECT,
          EventualRules.CORRECT);

  /** Rejects null. */
  public Policies {
    Objects.requireNonNull(plant, "plant");
    Objects.requireNonNull(rules, "rules");
    Objects.requireNonNull(log, "log");
    Objects.requireNonNull(placement, "placement");
    Objects.requireNonNull(links, "links");
    Objects.requireNonNull(eventual, "eventual");
  }

  /** A node with a bug in the protocol. */
  public static Policies planted(String plant, Rules rules) {
    return new Policies(
        Optional.of(plant),
        rules,
        CORRECT.log(),
        CORRECT.placement(),
        CORRECT.links(),
        CORRECT.eventual());
  }

  /** A node with a bug in the log. */
  public static Policies planted(String plant, LogRules log) {
    return new Policies(
        Optional.of(plant),
        CORRECT.rules(),
        log,
        CORRECT.placement(),
        CORRECT.links(),
        CORRECT.eventual());
  }

  /** A node with a bug in the placement. */
  public static Policies planted(String plant, Placement placement) {
    return new Policies(
        Optional.of(plant),
        CORRECT.rules(),
        CORRECT.log(),
        placement,
        CORRECT.links(),
        CORRECT.eventual());
  }

  /** A node with a bug in the links. */
  public static Policies planted(String plant, LinkRules links) {
    return new Policies(
        Optional.of(plant),
        CORRECT.rules(),
        CORRECT.log(),
        CORRECT.placement(),
        links,
        CORRECT.eventual());
  }

  /** A node with a bug in its keys without consensus. */
  public static Policies planted(String plant, EventualRules eventual) {
    return new Policies(
        Optional.of(plant),
        CORRECT.rules(),
        CORRECT.log(),
        CORRECT.placement(),
        CORRECT.links(),
        eventual);
  }
}
