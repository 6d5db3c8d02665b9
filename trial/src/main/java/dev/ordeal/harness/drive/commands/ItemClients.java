package dev.ordeal.harness.drive.commands;

import dev.ordeal.harness.drive.RunningTrial;
import dev.ordeal.harness.recovery.GracefulStops;
import dev.ordeal.harness.recovery.ItemLedger;
import dev.ordeal.harness.recovery.RecoveryResult;
import dev.ordeal.harness.recovery.RecoveryResult.Outcome;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.workload.settings.Settings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/** Hands in items around each fault, and afterwards looks for them among the finished ones. */
final class ItemClients {
  private static final long SECOND = 1_000_000_000L;
  private static final int CLIENTS = 2;
  private static final Duration COMMAND_LIMIT = Duration.ofSeconds(30);

  /** Each write is a process, so clients hurry only for this long around a fault. */
  private static final long BURST = 2 * SECOND;

  private static final long QUICK_PAUSE = SECOND / 5;
  private static final long SLOW_PAUSE = 5 * SECOND;

  private final RunningTrial trial;
  private final CommandHistory history;
  private final PlacedCheck write;
  private final PlacedCheck lookUp;
  private final boolean isList;
  private final Settings settings;
  private final GracefulStops stops;
  private ItemLedger ledger = new ItemLedger();
  private int nextId = ItemLedger.FIRST_ID;
  private int usualMentions;
  private int leastItems;
  private int writing;
  private long hurryUntilNanos;

  /**
   * How long the first item took at least. Clients that ignored it would pile up a backlog, and so
   * fail the tests.
   */
  private long itemNanos;

  private long lastMissedNanos;
  private long writeNanos;

  /** What follows once all clients have stopped; empty while they are to go on. */
  private Optional<Runnable> afterWrites = Optional.empty();

  ItemClients(
      RunningTrial trial,
      CommandHistory history,
      TestSuite.Items items,
      Settings settings,
      GracefulStops stops) {
    this.stops = stops;
    this.trial = trial;
    this.history = history;
    this.settings = settings;
    write = PlacedCheck.of(trial, items.write()).get(0);
    lookUp = PlacedCheck.of(trial, items.lookUp()).get(0);
    isList = items.isList();
  }

  ItemLedger.Wrong wrong() {
    return ledger.wrong().orElseThrow();
  }

  int newId() {
    return nextId++;
  }

  private long now() {
    return trial.scheduler().now();
  }

  private void after(long nanos, Runnable then) {
    trial.scheduler().schedule(now() + nanos, then);
  }

  /**
   * Tries the commands on one item, and learns how often a list names it. Tells why they cannot
   * judge, if so.
   */
  void learn(Consumer<Optional<String>> then) {
    int id = newId();
    ledger.written(id);
    look(
        List.of(id),
        () -> {
          if (ledger.mentions() > 0) {
            then.accept(
                Optional.of(
                    "The command %s finds the item %s, which was never written: it must show only finished items."
                        .formatted(lookUpName(), id)));
          } else {
            write(id, error -> learnFrom(id, error, then));
          }
        });
  }

  private void learnFrom(int id, Optional<String> writeError, Consumer<Optional<String>> then) {
    if (writeError.isPresent()) {
      then.accept(
          writeError.map(error -> "The command write fails without any fault: " + error + "."));
      return;
    }
    long from = now();
    awaitItems(
        from,
        settings.get(CommandWorkload.RECOVERY_LIMIT),
        () -> {
          itemNanos = Math.max(0, lastMissedNanos - from);
          usualMentions = ledger.mentions();
          String advice =
              ledger
                  .lookUpError()
                  .orElse(
                      "write must hand in $ID, in single quotes for your shell, and "
                          + lookUpName()
                          + " must show it");
          then.accept(
              usualMentions > 0
                  ? Optional.empty()
                  : Optional.of(
                      "The command %s never shows the accepted item %s: %s."
                          .formatted(lookUpName(), id, advice)));
        });
  }

  private String lookUpName() {
    return isList ? "list" : "read";
  }

  /** Starts the clients, and calls back once work is under way. */
  void start(Runnable then) {
    ledger = new ItemLedger();
    afterWrites = Optional.empty();
    leastItems = 0;
    writing = CLIENTS;
    hurryUntilNanos = now() + 2 * BURST;
    for (int client = 0; client < CLIENTS; client++) {
      after(client * Math.min(BURST, writeNanos + QUICK_PAUSE) / CLIENTS, () -> keepWriting(now()));
    }
    after(BURST, then);
  }

  /** Makes the clients hurry, and not stop, until they have written this many items. */
  void writeAtLeast(int items) {
    leastItems = items;
  }

  private void keepWriting(long lastNanos) {
    boolean needsMore = ledger.size() < leastItems;
    if (afterWrites.isPresent() && !needsMore) {
      if (--writing == 0) {
        afterWrites.get().run();
      }
    } else if (needsMore
        || now() < Math.max(hurryUntilNanos, trial.nemesis().changedAtNanos() + BURST)
        || now() - lastNanos >= Math.max(SLOW_PAUSE, 4L * CLIENTS * itemNanos)) {
      write(newId(), error -> after(Math.max(QUICK_PAUSE, itemNanos), () -> keepWriting(now())));
    } else {
      after(QUICK_PAUSE, () -> keepWriting(lastNanos));
    }
  }

  private void write(int id, Consumer<Optional<String>> then) {
    ledger.written(id);
    long began = now();
    Consumer<Optional<String>> record = history.beginWrite(id, write.name());
    write.run(
        OptionalInt.of(id),
        COMMAND_LIMIT,
        ended -> {
          if (ended.problem().isEmpty()) {
            ledger.accepted(id, now());
            writeNanos = now() - began;
          }
          stops.requestEnded(began, write::runsOn, ended.error());
          record.andThen(then).accept(ended.error());
        });
  }

  /** Stops the clients. */
  void stop(Runnable then) {
    afterWrites = Optional.of(then);
    if (writing == 0) {
      then.run();
    }
  }

  /** Forgets the items so far, while no client writes. */
  void forget() {
    ledger = new ItemLedger();
  }

  /** Hands in one item, and gives it a few times as long as the first one took. */
  void writeOne(Runnable then) {
    write(newId(), error -> awaitItems(now(), Duration.ofNanos(BURST + 3 * itemNanos), then));
  }

  /**
   * Stops the clients, and adds the fate of their items to a result that has passed.
   *
   * @param limit how long an item may take
   */
  void judge(RecoveryResult passed, Duration limit, Consumer<RecoveryResult> then) {
    stop(
        () -> {
          long from = now();
          awaitItems(from, limit, () -> then.accept(judged(passed, now() - from)));
        });
  }

  private RecoveryResult judged(RecoveryResult passed, long waitedNanos) {
    RecoveryResult result =
        ledger.judge(
            passed,
            settings.get(CommandWorkload.DOUBLES)
                ? OptionalInt.empty()
                : OptionalInt.of(usualMentions),
            waitedNanos);
    return ledger
        .lookUpError()
        .filter(error -> result.outcome().isPass())
        .map(
            error ->
                passed.withItems(
                    Outcome.UNCLEAR,
                    "The command %s cannot show what became of the items: %s."
                        .formatted(lookUpName(), error),
                    0,
                    0))
        .orElse(result);
  }

  /** A slow worker has lost nothing, so the limit counts from the last item that has turned up. */
  private void awaitItems(long progressNanos, Duration limit, Runnable then) {
    List<Integer> missing = ledger.missing();
    look(
        missing,
        () -> {
          long since = ledger.missing().size() < missing.size() ? now() : progressNanos;
          long left = since + limit.toNanos() - now();
          if (ledger.missing().isEmpty() || left <= 0) {
            then.run();
          } else {
            lastMissedNanos = now();
            after(
                Math.min(
                    left,
                    Math.max(usualMentions == 0 ? QUICK_PAUSE : 2 * SECOND, (now() - since) / 2)),
                () -> awaitItems(since, limit, then));
          }
        });
  }

  private void look(List<Integer> ids, Runnable then) {
    if (isList) {
      lookUp.run(
          OptionalInt.empty(),
          COMMAND_LIMIT,
          ended -> {
            ledger.lookedUp(ids, ended.error());
            ledger.listed(ended.problem().isEmpty() ? ended.output() : "");
            then.run();
          });
    } else if (!ids.isEmpty()) {
      int id = ids.get(0);
      lookUp.run(
          OptionalInt.of(id),
          COMMAND_LIMIT,
          ended -> {
            ledger.lookedUp(List.of(id), ended.error().filter(any -> ended.wasCutOff()));
            ledger.listed(ended.problem().isEmpty() ? Integer.toString(id) : "");
            look(ids.subList(1, ids.size()), then);
          });
    } else {
      then.run();
    }
  }
}
