package dev.ordeal.environments.simulated;

import static dev.ordeal.history.text.Json.JSON;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.ordeal.environments.simulated.jvm.ProgramWorld;
import dev.ordeal.history.text.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.exc.ValueInstantiationException;

/**
 * Defines how the simulated world behaves without injected faults: by default like a small data
 * centre on a bad day. Probabilities are per million.
 *
 * @param linkNanosMin the minimum latency of links between nodes. Each link's latency is drawn once
 *     between this and {@code linkNanosMax}, and each message takes up to twice that
 * @param loss the probability that a message between nodes is lost
 * @param duplicate the probability that it arrives twice
 * @param corrupt the probability that some of its bytes are changed
 * @param detour the probability that it takes up to {@code detourNanosMax} longer, so that others
 *     overtake it
 * @param clientNanosMin the minimum latency between clients and nodes
 * @param forceNanosMin the minimum duration of an fsync
 * @param slowForce the probability that an fsync takes up to {@code slowForceNanosMax}
 * @param wakeNanosMax the maximum delay of a node's timers
 * @param standstill the probability that a timer is up to {@code standstillNanosMax} late, as
 *     during a garbage collection
 * @param driftPerMillion the maximum drift of a clock, fast or slow
 */
public record Conditions(
    long linkNanosMin,
    long linkNanosMax,
    int loss,
    int duplicate,
    int corrupt,
    int detour,
    long detourNanosMax,
    long clientNanosMin,
    long clientNanosMax,
    long forceNanosMin,
    long forceNanosMax,
    int slowForce,
    long slowForceNanosMax,
    long wakeNanosMax,
    int standstill,
    long standstillNanosMax,
    int driftPerMillion) {

  private static final long MICROS = 1_000;
  private static final long MILLIS = 1_000_000;

  private static final TypeReference<LinkedHashMap<String, Object>> FIELDS =
      new TypeReference<>() {};

  /** The default of simulated trials. */
  public static final Conditions DEFAULT =
      new Conditions(
          100 * MICROS,
          1_000 * MICROS,
          1_000,
          1_000,
          200,
          5_000,
          30 * MILLIS,
          100 * MICROS,
          1_000 * MICROS,
          200 * MICROS,
          3 * MILLIS,
          3_000,
          150 * MILLIS,
          500 * MICROS,
          1_000,
          100 * MILLIS,
          200);

  /** The names of all conditions that cause random trouble. */
  private static final List<String> NOISE =
      List.of(
          "loss", "duplicate", "corrupt", "detour", "slowForce", "standstill", "driftPerMillion");

  private static final String BASE = "base";

  /** No random trouble: every message arrives once and in time. */
  public static final Conditions CALM = DEFAULT.without(NOISE);

  /** A bad network and a slow disk. */
  public static final Conditions ROUGH =
      new Conditions(
          100 * MICROS,
          1_000 * MICROS,
          10_000,
          20_000,
          2_000,
          50_000,
          100 * MILLIS,
          100 * MICROS,
          1_000 * MICROS,
          200 * MICROS,
          3 * MILLIS,
          30_000,
          150 * MILLIS,
          500 * MICROS,
          1_000,
          100 * MILLIS,
          200);

  /** A very bad network: hardly any message arrives in order. */
  public static final Conditions STORMY =
      new Conditions(
          100 * MICROS,
          1_000 * MICROS,
          50_000,
          100_000,
          10_000,
          200_000,
          300 * MILLIS,
          100 * MICROS,
          1_000 * MICROS,
          200 * MICROS,
          3 * MILLIS,
          100_000,
          300 * MILLIS,
          500 * MICROS,
          5_000,
          500 * MILLIS,
          200);

  /** Rejects minimum times above their maximum. */
  public Conditions {
    requireOrder("linkNanos", linkNanosMin, linkNanosMax);
    requireOrder("clientNanos", clientNanosMin, clientNanosMax);
    requireOrder("forceNanos", forceNanosMin, forceNanosMax);
  }

  private static void requireOrder(String name, long least, long most) {
    if (least > most) {
      throw new IllegalArgumentException(
          "the condition '%sMin' must be at most %sMax, which is %s, not %s"
              .formatted(name, name, most, least));
    }
  }

  private static Map<String, Conditions> bases() {
    Map<String, Conditions> bases = new LinkedHashMap<>();
    bases.put("calm", CALM);
    bases.put("rough", ROUGH);
    bases.put("stormy", STORMY);
    return bases;
  }

  /**
   * Returns calmer variants of these conditions. The first has no noise at all; each of the others
   * lacks one source of noise.
   */
  List<Conditions> quieter() {
    List<Conditions> quieter = new ArrayList<>();
    quieter.add(CALM);
    NOISE.forEach(noise -> quieter.add(without(List.of(noise))));
    quieter.removeIf(this::equals);
    return quieter;
  }

  private Conditions without(List<String> noise) {
    Map<String, Object> fields = fields();
    noise.forEach(each -> fields.put(each, 0L));
    return Json.converted(() -> JSON.convertValue(fields, Conditions.class));
  }

  /**
   * Returns the differences from {@link #DEFAULT} by name, or from another named base if these are
   * fewer.
   */
  Map<String, Object> settings() {
    if (equals(DEFAULT)) {
      return new LinkedHashMap<>();
    }
    Map<String, Object> settings = differences(DEFAULT);
    for (Map.Entry<String, Conditions> base : bases().entrySet()) {
      Map<String, Object> besides = new LinkedHashMap<>();
      besides.put(BASE, base.getKey());
      besides.putAll(differences(base.getValue()));
      settings = besides.size() < settings.size() ? besides : settings;
    }
    return settings;
  }

  private Map<String, Object> differences(Conditions base) {
    Map<String, Object> usual = base.fields();
    Map<String, Object> own = fields();
    own.entrySet().removeIf(each -> each.getValue().equals(usual.get(each.getKey())));
    return own;
  }

  /**
   * Returns a copy with these settings changed. The setting {@code base} (calm, rough, stormy)
   * replaces all others.
   *
   * @throws IllegalArgumentException if a condition is unknown or no whole number of at least 0, or
   *     if a minimum time is above its maximum
   */
  Conditions with(Map<String, Object> settings) {
    if (settings.isEmpty()) {
      return this;
    }
    Map<String, Object> fields = base(settings).fields();
    settings.forEach((name, value) -> {
      if (!name.equals(BASE)) {
        set(fields, name, value);
      }
    });
    return made(fields);
  }

  private static Conditions made(Map<String, Object> fields) {
    try {
      return Json.converted(() -> JSON.convertValue(fields, Conditions.class));
    } catch (IllegalArgumentException e) {
      throw e.getCause() instanceof ValueInstantiationException refused
              && refused.getCause() instanceof IllegalArgumentException own
          ? own
          : e;
    }
  }

  private Conditions base(Map<String, Object> settings) {
    if (!settings.containsKey(BASE)) {
      return this;
    }
    Object name = settings.get(BASE);
    if (!(name instanceof String) || !bases().containsKey(name)) {
      throw new IllegalArgumentException(
          "unknown base '%s' of the simulated world; available: %s"
              .formatted(name, String.join(", ", bases().keySet())));
    }
    return bases().get(name);
  }

  private static void set(Map<String, Object> fields, String name, Object value) {
    if (!fields.containsKey(name)) {
      throw new IllegalArgumentException(
          "unknown condition '%s' of the simulated world; available: %s; for Java programs: %s"
              .formatted(
                  name,
                  String.join(", ", fields.keySet()),
                  String.join(", ", ProgramWorld.SETTINGS)));
    }
    if (!(value instanceof Integer || value instanceof Long)) {
      throw new IllegalArgumentException(
          "the condition '%s' must be a whole number, not %s".formatted(name, value));
    }
    long number = ((Number) value).longValue();
    if (number < 0) {
      throw new IllegalArgumentException(
          "the condition '%s' must be 0 or more, not %s".formatted(name, value));
    }
    fields.put(name, number);
  }

  @JsonIgnore
  private Map<String, Object> fields() {
    Map<String, Object> fields = Json.converted(() -> JSON.convertValue(this, FIELDS));
    fields.replaceAll((name, value) -> ((Number) value).longValue());
    return fields;
  }
}
