package dev.ordeal.environments;

import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.Survives;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * When a simulated system must answer its clients. These are settings of the world, so that a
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
          "How long to wait for an answer while the cluster is allowed to be unavailable");
  public static final Setting<Duration> PATIENCE =
      new Setting<>(
          "patience",
          ValueType.duration(),
          Duration.ofMinutes(3),
          "How long a cluster that should serve may be silent before it counts as stalled");
  public static final Setting<OnStall> ON_STALL =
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

  /** Returns the losses that the world or else the target states; empty if neither does. */
  public Optional<Survives> survives(Target target) {
    if (survives() != Survives.AS_PROMISED) {
      return Optional.of(survives());
    }
    TargetAbilities abilities = TargetAbilities.of(target);
    // Roles are seldom built on majorities, so each with several nodes must say so itself.
    boolean mayUseMajorities =
        target.messageProgram().isEmpty()
            && (!abilities.has(ServicesTarget.class) || abilities.nodesOfRoles().size() == 1)
            && abilities.roles().stream()
                .allMatch(role ->
                    role.nodes() == 1 || TargetAbilities.of(role.target()).promisesMajority());
    return abilities
        .survives()
        .or(() -> mayUseMajorities ? Optional.empty() : Optional.of(Survives.NOTHING));
  }

  /** Returns whether trials treat the system as one of majorities, which is the usual kind. */
  public boolean assumesMajority(Target target) {
    return survives(target).orElse(Survives.MINORITY) == Survives.MINORITY;
  }

  /**
   * Returns whether a quorum must serve, so that a stall is a failure.
   *
   * @param out how many nodes are out
   * @param affected how many nodes are out, or have not caught up since they were
   */
  public boolean isPromised(Target target, int out, int affected) {
    Survives survives = survives(target).orElse(Survives.NOTHING);
    return out == 0 || survives == Survives.MINORITY || (survives == Survives.ONE && affected == 1);
  }

  /** Returns how many nodes of a group a walk leaves in. */
  public int quorum(Target target, int groupSize) {
    boolean isPair = groupSize == 2 && !assumesMajority(target);
    return isPair || survives(target).equals(Optional.of(Survives.ALL_BUT_ONE))
        ? 1
        : groupSize / 2 + 1;
  }
}
