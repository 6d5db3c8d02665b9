package dev.ordeal.workload;

import dev.ordeal.check.transaction.IsolationLevel;
import dev.ordeal.check.transaction.TransactionChecker;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * The common part of transactional workloads. Each key of the trial holds a few lists or registers,
 * which transactions read and write together. After the faults, one transaction reads all of them.
 */
public final class TransactionWorkloads {
  private static final String TXN = "txn";

  static final Setting<IsolationLevel> LEVEL =
      new Setting<>(
          "level",
          ValueType.of("LEVEL", IsolationLevel::named, IsolationLevel::word),
          IsolationLevel.SERIALIZABLE,
          "Isolation level that transactions must keep, such as snapshot-isolation");

  private TransactionWorkloads() {}

  /** Draws the operations of a transaction. */
  interface Draw {
    /**
     * Returns the operations.
     *
     * @param numbers returns a new number each time
     */
    List<Object> operations(RandomGenerator random, LongSupplier numbers);
  }

  /** Draws transactions one after another; the numbers in them never repeat. */
  private record Transactions(Draw draw, long next, long seed) implements Generator {
    @Override
    public Step next(Context context) {
      if (!context.isAnyFree()) {
        return new Step.Later(Step.Later.WHEN_SOMETHING_COMPLETES, this);
      }
      SplittableRandom random = new SplittableRandom(seed);
      int thread = context.anyFree(random);
      long[] number = {next};
      List<Object> operations = draw.operations(random, () -> number[0]++);
      return new Step.Emit(
          thread,
          new Operation(TXN, null, operations),
          new Transactions(draw, number[0], random.nextLong()));
    }
  }

  /** Returns the settings that all have, and more. */
  static Settings settings(Setting<?>... more) {
    List<Setting<?>> all =
        new ArrayList<>(List.of(Keys.IN_USE, Keys.OPERATIONS, LEVEL, Availabilities.LEAST));
    all.addAll(List.of(more));
    return Settings.of(all.toArray(Setting[]::new));
  }

  /**
   * Returns whether a workload has operations {@code txn}, for targets that choose a client by its
   * name.
   */
  public static boolean contains(String workload) {
    return Set.of(
            AppendTxnWorkload.NAME,
            RegisterTxnWorkload.NAME,
            WriteSkewWorkload.NAME,
            BankTxnWorkload.NAME)
        .contains(workload);
  }

  /** Returns whether one of these workloads has lists, and not registers. */
  public static boolean hasLists(String workload) {
    return !workload.equals(RegisterTxnWorkload.NAME);
  }

  static Workload workload(
      String name, Settings settings, long seed, List<String> names, Draw draw) {
    SplittableRandom random = new SplittableRandom(seed);
    long keySeed = random.nextLong();
    List<Object> all = names.stream().map(TransactionWorkloads::read).toList();
    return new Workload(
            name,
            Set.of(TXN),
            Keys.generator(
                settings, key -> new Transactions(draw, 1, keySeed + key), random.nextLong()),
            FinalReads.of(new FinalReads.Ask(TXN, all, false), random.nextLong()),
            Availabilities.checker(settings, new TransactionChecker(settings.get(LEVEL))))
        .withEmulation(TransactionWorkloads::emulate)
        .withEvidence(Map.of(TXN, 1));
  }

  static Object read(String name) {
    return Arrays.asList("r", name, null);
  }

  static Object append(String name, Object element) {
    return List.of("append", name, element);
  }

  static Object write(String name, Object value) {
    return List.of("w", name, value);
  }

  static String any(List<String> names, RandomGenerator random) {
    return names.get(random.nextInt(names.size()));
  }

  /** The value of a key is a map from the names of its lists or registers to their values. */
  private static Emulation.Change emulate(Object present, Operation operation) {
    Map<String, Object> state = new TreeMap<>();
    if (present != null) {
      ((Map<?, ?>) present).forEach((name, value) -> state.put((String) name, value));
    }
    boolean changed = false;
    List<Object> results = new ArrayList<>();
    for (Object each : (List<?>) operation.value()) {
      List<?> step = (List<?>) each;
      String name = (String) step.get(1);
      if (step.get(0).equals("r")) {
        results.add(Arrays.asList("r", name, state.get(name)));
        continue;
      }
      Object value = step.get(2);
      if (step.get(0).equals("append")) {
        List<Object> longer = new ArrayList<>();
        longer.addAll((List<?>) state.getOrDefault(name, List.of()));
        longer.add(value);
        value = longer;
      }
      state.put(name, value);
      results.add(step);
      changed = true;
    }
    return changed ? new Emulation.Change(state, results) : Emulation.Change.none(results);
  }
}
