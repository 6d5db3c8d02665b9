package dev.ordeal.workload;

import dev.ordeal.check.invariant.Invariants;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.settings.Settings;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Transfers money between the accounts of many independent banks and reads all balances: their
 * total never changes, and none is negative. The value of a transfer is {@code [from, to, amount]}.
 *
 * @param settings how many banks are in use at a time, and how many operations each gets
 */
public record BankWorkload(Settings settings) implements WorkloadPlan {
  private static final String TRANSFER = "transfer";
  private static final String READ = "read";

  /** The accounts of each bank. */
  public static final List<String> ACCOUNTS = List.of("a", "b", "c", "d", "e");

  /** What is in each account at first. */
  public static final long BALANCE = 20;

  private static final long AMOUNT_MAX = 10;

  /** Ten banks in use at a time, 500 operations each. */
  public BankWorkload() {
    this(Settings.of(Keys.IN_USE, Keys.OPERATIONS));
  }

  /** Draws an operation: half are reads. */
  private static Operation draw(RandomGenerator random) {
    if (random.nextBoolean()) {
      return new Operation(READ, null, null);
    }
    int from = random.nextInt(ACCOUNTS.size());
    int to = (from + 1 + random.nextInt(ACCOUNTS.size() - 1)) % ACCOUNTS.size();
    return new Operation(
        TRANSFER,
        null,
        List.of(ACCOUNTS.get(from), ACCOUNTS.get(to), 1 + random.nextLong(AMOUNT_MAX)));
  }

  @Override
  public BankWorkload with(Settings chosen) {
    return new BankWorkload(chosen);
  }

  @Override
  public String name() {
    return "bank";
  }

  @Override
  public String description() {
    return "transfers money and reads all balances; the total never changes";
  }

  @Override
  public Workload draw(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    long keySeed = random.nextLong();
    return new Workload(
            name(),
            Set.of(TRANSFER, READ),
            Keys.generator(
                settings,
                key -> Generators.repeat(BankWorkload::draw, keySeed + key),
                random.nextLong()),
            Generators.finalReads(random.nextLong()),
            Invariants.named("bank"))
        .withEmulation(BankWorkload::emulate)
        .withEvidence(Map.of(TRANSFER, 1));
  }

  /** A bank is a map from account to balance. */
  private static Emulation.Change emulate(Object present, Operation operation)
      throws RefusedException {
    Map<String, Object> balances = new TreeMap<>();
    ACCOUNTS.forEach(account -> balances.put(account, BALANCE));
    if (present != null) {
      ((Map<?, ?>) present).forEach((account, balance) -> balances.put((String) account, balance));
    }
    if (operation.f().equals(READ)) {
      return Emulation.Change.none(balances);
    }
    List<?> transfer = (List<?>) operation.value();
    long amount = (Long) transfer.get(2);
    String from = (String) transfer.get(0);
    String to = (String) transfer.get(1);
    if ((Long) balances.get(from) < amount) {
      throw new RefusedException("insufficient funds: " + balances.get(from));
    }
    balances.put(from, (Long) balances.get(from) - amount);
    balances.put(to, (Long) balances.get(to) + amount);
    return new Emulation.Change(balances, operation.value());
  }
}
