package dev.ordeal.workload;

import dev.ordeal.check.Checker;
import dev.ordeal.check.FailedCas;
import dev.ordeal.check.Linearizability;
import dev.ordeal.check.weaker.Staleness;
import dev.ordeal.model.CasRegister;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Reads, writes and compare-and-sets on many independent registers, each of which must be
 * linearizable, or keep a weaker promise.
 *
 * @param settings how many keys and operations, which values are written, and whether reads may be
 *     stale
 */
public record RegisterWorkload(Settings settings) implements WorkloadPlan {

  /** The name on the command line. */
  public static final String NAME = "register";

  /** Which values are written into registers. */
  public enum Values {
    /** Every write and cas of a key carries another value: each read shows whose write it saw. */
    UNIQUE,
    /** Values are 0 to 4, written again and again: an old value may legally return. */
    SMALL
  }

  private static final Setting<Values> VALUES =
      new Setting<>(
          "values",
          ValueType.oneOf(Values.class),
          Values.UNIQUE,
          "Written values: unique per key, or small numbers that repeat");

  private static final Setting<Boolean> STALE =
      new Setting<>(
          "stale",
          ValueType.flag(),
          false,
          "Whether reads may return old values; then the verdict says how old they were");

  /** Whether keys are also deleted. */
  public static final Setting<Boolean> DELETES =
      new Setting<>(
          "deletes",
          ValueType.flag(),
          false,
          "Whether keys are also deleted; then there is no cas");

  /** Whether a key that has a value is written again before it is deleted. */
  public static final Setting<Boolean> OVERWRITES =
      new Setting<>(
          "overwrites",
          ValueType.flag(),
          true,
          "With deletes, whether a key is also written while it has a value");

  /** The length of the longest {@link SizedValue}; 0 for plain numbers. */
  public static final Setting<Integer> VALUE_BYTES =
      new Setting<>(
          "value-bytes",
          ValueType.whole(0, SizedValue.BYTES_MAX),
          0,
          "Write texts from empty to this long, and no cas; 0 for numbers");

  /** Ten keys of unique values, 500 operations each. */
  public RegisterWorkload() {
    this(
        Settings.of(
            Keys.IN_USE,
            Keys.OPERATIONS,
            VALUES,
            STALE,
            DELETES,
            OVERWRITES,
            VALUE_BYTES,
            Consistency.PROMISES,
            Consistency.CONVERGES_WITHIN));
  }

  public int keys() {
    return settings.get(Keys.IN_USE);
  }

  /** Returns this workload with another number of keys in use at a time. */
  public RegisterWorkload keys(int keys) {
    return with(settings.with(Keys.IN_USE, keys));
  }

  public int operationsPerKey() {
    return settings.get(Keys.OPERATIONS);
  }

  /** Returns this workload with another number of operations per key. */
  public RegisterWorkload operationsPerKey(int operations) {
    return with(settings.with(Keys.OPERATIONS, operations));
  }

  /** Returns this workload with other values written. */
  public RegisterWorkload values(Values values) {
    return with(settings.with(VALUES, values));
  }

  @Override
  public RegisterWorkload with(Settings chosen) {
    return new RegisterWorkload(chosen);
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String description() {
    return "reads, writes and cas on many independent registers; linearizable";
  }

  @Override
  public Workload draw(long seed) {
    if (isWeak()) {
      return draw(seed, settings.get(Consistency.PROMISES).checker(convergence()));
    }
    CasRegister register = new CasRegister();
    return draw(
        seed,
        settings.get(STALE)
            ? new Staleness(register, FailedCas.IGNORE, null)
            : new Linearizability(register));
  }

  private boolean isWeak() {
    return settings.get(Consistency.PROMISES) != Consistency.LINEARIZABLE;
  }

  private Optional<Duration> convergence() {
    return settings.get(Consistency.CONVERGES_WITHIN).filter(_ -> isWeak());
  }

  /** Makes the workload with another checker. */
  Workload draw(long seed, Checker checker) {
    SplittableRandom random = new SplittableRandom(seed);
    long keySeed = random.nextLong();
    boolean deletes = settings.get(DELETES);
    int bytes = settings.get(VALUE_BYTES);
    boolean hasCas = !deletes && bytes == 0 && !isWeak();
    Generator generator =
        Keys.generator(
            settings,
            key -> {
              long own = new SplittableRandom(keySeed + key).nextLong();
              return hasCas
                  ? RegisterOperations.of(settings.get(VALUES), own)
                  : new DataOperations(deletes, settings.get(OVERWRITES), bytes, 0, false, own);
            },
            random.nextLong());
    Set<String> ofData = deletes ? Set.of("read", "write", "delete") : Set.of("read", "write");
    return new Workload(
            NAME,
            hasCas ? Set.of("read", "write", "cas") : ofData,
            generator,
            convergence()
                .<Generator>map(rest -> ReadsByAll.of("read", rest))
                .orElse(Generators.finalReads(random.nextLong())),
            checker)
        .withEvidence(Map.of("read", 1));
  }
}
