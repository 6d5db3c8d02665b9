package dev.ordeal.harness.environment;

import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * When a simulated system owes its clients an answer. These are settings of the world, so that a
 * scenario keeps what a search has learned about its system.
 */
public record Liveness(Settings settings) {
  /** Which nodes answer clients. */
  public enum Serving {
    ALL,
    /** Every node serves reads. */
    LEADER_WRITES,
    LEADER
  }

  /** Which nodes of each group the system can lose. */
  public enum Survives {
    /** A minority, unless the target says that it needs more nodes. */
    AS_PROMISED,
    MINORITY,
    /** One node, however many there are. */
    ONE,
    ALL_BUT_ONE,
    NOTHING
  }

  /** What a trial does when its cluster has stalled. */
  public enum OnStall {
    /** Waits for a late recovery, and fails if none comes. */
    WAIT,
    /** Goes on, and has no verdict. */
    DOUBT,
    /** Fails at once, because another run of this trial has waited. */
    FAIL
  }

  /** A stalled cluster gets this many times the patience before it counts as stopped. */
  public static final int CONFIRMING_FACTOR = 10;

  public static final Setting<Serving> SERVING =
      new Setting<>(
          "serving", ValueType.oneOf(Serving.class), Serving.ALL, "Which nodes answer clients");
  public static final Setting<Survives> SURVIVES =
      new Setting<>(
          "survives",
          ValueType.oneOf(Survives.class),
          Survives.AS_PROMISED,
          "Which nodes the system can lose");
  public static final Setting<Duration> FAILOVER =
      new Setting<>(
          "failover",
          ValueType.duration(),
          Duration.ofSeconds(20),
          "How long a walk waits where no answer is promised");
  public static final Setting<Duration> PATIENCE =
      new Setting<>(
          "patience",
          ValueType.duration(),
          Duration.ofMinutes(3),
          "After how long a silent cluster has stalled");
  private static final Setting<OnStall> ON_STALL =
      new Setting<>(
          "onStall", ValueType.oneOf(OnStall.class), OnStall.WAIT, "What a stall leads to");

  /** What a trial assumes unless its world says otherwise. */
  public static final Liveness DEFAULT =
      new Liveness(Settings.of(SERVING, SURVIVES, FAILOVER, PATIENCE, ON_STALL));

  /** The names of the settings. */
  public static final List<String> SETTINGS =
      DEFAULT.settings.declared().stream().map(Setting::name).toList();

  /** Reads it from the settings of an environment. */
  public static Liveness of(Environment environment) {
    return DEFAULT.with(environment.settings());
  }

  /** Returns a simulation that treats a stall in this way. */
  public static Environment onStall(Environment simulation, OnStall what) {
    return simulation.with(Map.of(ON_STALL.name(), ON_STALL.type().json().apply(what)));
  }

  public OnStall onStall() {
    return settings.get(ON_STALL);
  }

  /** Returns a copy with those settings changed that are among {@link #SETTINGS}. */
  public Liveness with(Map<String, Object> changes) {
    Map<String, Object> own = new LinkedHashMap<>(changes);
    own.keySet().retainAll(SETTINGS);
    return new Liveness(settings.with(own));
  }

  public Serving serving() {
    return settings.get(SERVING);
  }

  public Survives survives() {
    return settings.get(SURVIVES);
  }

  public long failoverNanos() {
    return settings.get(FAILOVER).toNanos();
  }

  public long patienceNanos() {
    return settings.get(PATIENCE).toNanos();
  }

  /** Returns how long a cluster must be silent to count as stopped. */
  public long stoppedAfterNanos() {
    int factor = onStall() == OnStall.WAIT ? CONFIRMING_FACTOR : 1;
    return Math.min(patienceNanos(), Long.MAX_VALUE / factor) * factor;
  }

  /**
   * Returns whether any majority of each group must serve. Other systems may wait for the node with
   * the newest data.
   */
  public boolean isOwedByMajority(Target target) {
    return switch (survives()) {
      case AS_PROMISED -> target.messageProgram().isEmpty() && servesWithMajority(target);
      case MINORITY -> true;
      case ONE, ALL_BUT_ONE, NOTHING -> false;
    };
  }

  /** Returns whether a quorum must serve while this many nodes are out. */
  public boolean isOwed(Target target, int out) {
    return out <= (survives() == Survives.ONE ? 1 : 0) || isOwedByMajority(target);
  }

  /** Roles are seldom built on majorities, so each with several nodes must say so itself. */
  private static boolean servesWithMajority(Target target) {
    TargetAbilities abilities = TargetAbilities.of(target);
    return abilities
        .servesWithMajority()
        .orElseGet(
            () ->
                abilities.roles().stream()
                    .filter(role -> role.nodes() > 1)
                    .allMatch(role -> promisesMajority(role.target())));
  }

  public static boolean promisesMajority(Target target) {
    return TargetAbilities.of(target).servesWithMajority().orElse(false);
  }

  /** Returns how many nodes of a group a walk leaves in. */
  public int quorum(Target target, int groupSize) {
    boolean isPair = groupSize == 2 && !isOwedByMajority(target);
    return isPair || survives() == Survives.ALL_BUT_ONE ? 1 : groupSize / 2 + 1;
  }
}
