package dev.ordeal.workload;

import dev.ordeal.check.invariant.Invariants;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Sends unique messages to replicated logs, polls them in order and commits offsets, as clients of
 * Kafka do.
 *
 * @param settings the number of logs, and how many operations must succeed
 */
public record KafkaWorkload(Settings settings) implements WorkloadPlan {
  private static final Duration READING_MAX = Duration.ofSeconds(10);

  /** A transaction that was left open hides later messages until a broker aborts it. */
  private static final Duration ABORTING_MAX = Duration.ofSeconds(20);

  private static final Setting<Integer> LOGS =
      new Setting<>("logs", ValueType.whole(1, 100), 4, "Number of logs");

  /** Whether messages are also sent in transactions. */
  public static final Setting<Boolean> TRANSACTIONS =
      new Setting<>(
          "transactions",
          ValueType.flag(),
          false,
          "Whether messages are also sent in transactions, some of which abort");

  /** Four logs, and any number of operations may fail. */
  public KafkaWorkload() {
    this(Settings.of(LOGS, Availabilities.LEAST, TRANSACTIONS));
  }

  @Override
  public KafkaWorkload with(Settings chosen) {
    return new KafkaWorkload(chosen);
  }

  @Override
  public String name() {
    return "kafka";
  }

  @Override
  public String description() {
    return "sends messages to logs and polls them; none is lost, skipped or out of order";
  }

  @Override
  public Workload draw(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    int logs = settings.get(LOGS);
    boolean transacts = settings.get(TRANSACTIONS);
    Generator clients =
        Generators.eachThread(LogClient.of(logs, transacts, random.nextLong()), random.nextLong());
    Generator readers =
        Generators.timeLimit(
            READING_MAX, Generators.eachThread(LogReader.of(logs), random.nextLong()));
    return new Workload(
            name(),
            transacts
                ? Set.of("send", "poll", "commit", "committed", "transact", "abort")
                : Set.of("send", "poll", "commit", "committed"),
            clients,
            transacts ? Generators.phases(Generators.sleep(ABORTING_MAX), readers) : readers,
            Availabilities.checker(settings, Invariants.named("log")))
        .withEvidence(
            transacts
                ? Map.of("send", 1, "poll", 1, "abort", 1, "committed", 1)
                : Map.of("send", 1, "poll", 1));
  }
}
