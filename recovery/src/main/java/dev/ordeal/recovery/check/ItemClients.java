package dev.ordeal.recovery.check;

import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.recovery.ItemLedger;
import dev.ordeal.recovery.RunningCopy;
import dev.ordeal.runner.owntests.CommandHistory;
import dev.ordeal.runner.owntests.CommandWorkload;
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

  private final RunningCopy copy;
  private final CommandHistory history;
  private final PlacedCheck write;
  private final PlacedCheck lookUp;
  private final boolean isList;
  private final Settings settings;
  private final RecoveryEvidence evidence;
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

  private boolean isStopping;

  ItemClients(
      RunningCopy copy,
      CommandHistory history,
      TestSuite.Items items,
      Settings settings,
      RecoveryEvidence evidence) {
    this.evidence = evidence;
    this.copy = copy;
    this.history = history;
    this.settings = settings;
    write = PlacedCheck.of(copy, items.write()).get(0);
    lookUp = PlacedCheck.of(copy, items.lookUp()).get(0);
    isList = items.isList();
  }

  int newId() {
    return nextId++;
  }

  private void after(long nanos, Runnable then) {
    copy.scheduler().schedule(copy.now() + nanos, then);
  }

  /**
   * Tries the commands on one item, and learns how often a list names it. Says why they cannot
   * judge, if so.
   */
  Optional<String> learn() {
    String name = isList ? "list" : "read";
    int id = newId();
    ledger.written(id);
    look(List.of(id));
    if (ledger.mentions() > 0) {
      return Optional.of(
          "The command %s finds the item %s, which was never written: it must show only finished items."
              .formatted(name, id));
    }
    Optional<String> error = copy.await(then -> write(id, then));
    if (error.isPresent()) {
      return Optional.of("The command write fails without any fault: " + error.get() + ".");
    }
    long from = copy.now();
    awaitItems(settings.get(CommandWorkload.RECOVERY_LIMIT));
    itemNanos = Math.max(0, lastMissedNanos - from);
    usualMentions = ledger.mentions();
    String advice =
        ledger
            .lookUpError()
            .orElse(
                "write must hand in $ID, in single quotes for your shell, and "
                    + name
                    + " must show it");
    return Optional.of(
            "The command %s never shows the accepted item %s: %s.".formatted(name, id, advice))
        .filter(any -> usualMentions == 0);
  }

  /** Starts the clients unless they are writing, and waits until work is under way. */
  void start() {
    if (writing > 0) {
      return;
    }
    ledger = new ItemLedger();
    isStopping = false;
    leastItems = 0;
    writing = CLIENTS;
    hurryUntilNanos = copy.now() + 2 * BURST;
    for (int client = 0; client < CLIENTS; client++) {
      after(
          client * Math.min(BURST, writeNanos + QUICK_PAUSE) / CLIENTS,
          () -> keepWriting(copy.now()));
    }
    copy.sleepUntil(copy.now() + BURST);
  }

  /** Makes the clients hurry, and not stop, until they have written this many items. */
  void writeAtLeast(int items) {
    leastItems = items;
  }

  private void keepWriting(long lastNanos) {
    boolean needsMore = ledger.size() < leastItems;
    if (isStopping && !needsMore) {
      writing--;
    } else if (needsMore
        || copy.now() < Math.max(hurryUntilNanos, copy.faults().changedAtNanos() + BURST)
        || copy.now() - lastNanos >= Math.max(SLOW_PAUSE, 4L * CLIENTS * itemNanos)) {
      write(
          newId(), error -> after(Math.max(QUICK_PAUSE, itemNanos), () -> keepWriting(copy.now())));
    } else {
      after(QUICK_PAUSE, () -> keepWriting(lastNanos));
    }
  }

  private void write(int id, Consumer<Optional<String>> then) {
    ledger.written(id);
    long began = copy.now();
    Consumer<Optional<String>> record = history.beginWrite(id, write.name());
    write.run(
        OptionalInt.of(id),
        COMMAND_LIMIT,
        ended -> {
          if (ended.problem().isEmpty()) {
            ledger.accepted(id, copy.now());
            writeNanos = copy.now() - began;
          }
          evidence.commandEnded(began, write::runsOn, ended.error());
          record.andThen(then).accept(ended.error());
        });
  }

  /** Stops the clients, and waits for their last writes. */
  void stop() {
    isStopping = true;
    copy.awaitTask(() -> writing == 0);
  }

  /** Forgets the items so far, while no client writes. */
  void forget() {
    ledger = new ItemLedger();
  }

  /** Hands in one item, and gives it a few times as long as the first one took. */
  void writeOne() {
    copy.<Optional<String>>await(then -> write(newId(), then));
    awaitItems(Duration.ofNanos(BURST + 3 * itemNanos));
  }

  /**
   * Stops the clients, and finds what became of their items.
   *
   * @param limit how long an item may take
   */
  ItemLedger.Count count(Duration limit) {
    stop();
    long from = copy.now();
    awaitItems(limit);
    return ledger.count(
        settings.get(CommandWorkload.DOUBLES) ? OptionalInt.empty() : OptionalInt.of(usualMentions),
        copy.now() - from);
  }

  private void awaitItems(Duration limit) {
    ledger.await(
        limit,
        usualMentions == 0 ? QUICK_PAUSE : 2 * SECOND,
        copy::now,
        nanos -> {
          lastMissedNanos = copy.now();
          copy.sleepUntil(copy.now() + nanos);
        },
        this::look);
  }

  private void look(List<Integer> ids) {
    if (isList) {
      PlacedCheck.Ended ended =
          copy.await(then -> lookUp.run(OptionalInt.empty(), COMMAND_LIMIT, then));
      ledger.lookedUp(ids, ended.error());
      ledger.listed(ended.problem().isEmpty() ? ended.output() : "");
      return;
    }
    for (int id : ids) {
      PlacedCheck.Ended ended =
          copy.await(then -> lookUp.run(OptionalInt.of(id), COMMAND_LIMIT, then));
      ledger.lookedUp(List.of(id), ended.error().filter(any -> ended.wasCutOff()));
      ledger.listed(ended.problem().isEmpty() ? Integer.toString(id) : "");
    }
  }
}
