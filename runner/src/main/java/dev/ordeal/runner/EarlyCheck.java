package dev.ordeal.runner;

import dev.ordeal.check.Budget;
import dev.ordeal.check.Checker;
import dev.ordeal.check.Verdict;
import dev.ordeal.history.Event;
import dev.ordeal.history.History;
import dev.ordeal.history.HistoryWriter;
import dev.ordeal.targetapi.log.Log;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Checks a history while it is written, each key by itself, in a thread of its own.
 *
 * <p>A key is checked whenever its events have doubled, and for a last time when nothing has
 * happened to it for a while. Its events are forgotten then, so memory depends on the keys in use
 * and not on the length of the trial. Later operations on such a key, for example in the final
 * phase, are checked after the trial together with the whole history. So is every key whose events
 * do not fit into memory.
 */
final class EarlyCheck implements HistoryWriter {
  private static final Log LOG = Log.of(EarlyCheck.class);
  private static final Budget BUDGET = new Budget(Duration.ofSeconds(10));
  private static final long QUIET_NANOS = 10_000_000_000L;
  private static final long PAUSE_MILLIS = 200;
  private static final int FEWEST = 32;

  /** The events in memory, about 100 bytes each. */
  private static final int EVENTS_MAX = 500_000;

  /** The events of one key so far. */
  private static final class Growing {
    private final List<Event> events = new ArrayList<>();
    private int checked;

    private boolean isDue(long now) {
      return events.size() >= Math.max(FEWEST, 2 * checked) || isQuiet(now);
    }

    private boolean isQuiet(long now) {
      return now - events.get(events.size() - 1).time() > QUIET_NANOS;
    }
  }

  private final HistoryWriter file;
  private final Checker checker;
  private final Consumer<Verdict> found;
  private final int eventsMax;
  private final Map<String, Growing> keys = new HashMap<>();
  private final Set<String> done = new HashSet<>();
  private final Thread thread = new Thread(this::run, "ordeal-early-check");
  private long now;
  private int held;
  private volatile boolean closed;

  /**
   * Begins to check.
   *
   * @param file where every event goes
   * @param checker one that {@link Checker#judgesBeginnings}
   * @param found called once with the first invalid verdict, by the thread that checks
   */
  EarlyCheck(HistoryWriter file, Checker checker, Consumer<Verdict> found) {
    this(file, checker, found, EVENTS_MAX);
  }

  /** Keeps at most that many events in memory. */
  EarlyCheck(HistoryWriter file, Checker checker, Consumer<Verdict> found, int eventsMax) {
    this.file = file;
    this.checker = checker;
    this.found = found;
    this.eventsMax = eventsMax;
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void append(Event event) throws IOException {
    file.append(event);
    synchronized (this) {
      now = event.time();
      String key = event.operation().key();
      if (!event.isNemesis() && key != null && !done.contains(key)) {
        if (held == eventsMax) {
          forget(key);
        } else {
          List<Event> events = keys.computeIfAbsent(key, each -> new Growing()).events;
          events.add(event.withIndex(events.size()));
          held++;
        }
      }
    }
  }

  private void forget(String key) {
    Growing growing = keys.remove(key);
    held -= growing == null ? 0 : growing.events.size();
    done.add(key);
  }

  private void run() {
    try {
      while (!closed) {
        for (History due : due()) {
          Verdict verdict = checker.check(due, BUDGET);
          if (verdict.status() == Verdict.Status.INVALID) {
            found.accept(verdict);
            return;
          }
        }
        Thread.sleep(PAUSE_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      LOG.error("the early check failed; the check at the end is not affected", e);
    }
  }

  /** Returns the histories of the keys to check now, and forgets those that are over. */
  private synchronized List<History> due() {
    List<History> due = new ArrayList<>();
    List<String> over = new ArrayList<>();
    keys.forEach((key, growing) -> {
      if (growing.isDue(now)) {
        growing.checked = growing.events.size();
        due.add(new History(growing.events));
        if (growing.isQuiet(now)) {
          over.add(key);
        }
      }
    });
    over.forEach(this::forget);
    return due;
  }

  /** Returns how many keys are kept in memory. */
  synchronized int keysInUse() {
    return keys.size();
  }

  /** Ends the check and forgets all events. The file stays open. */
  @Override
  public synchronized void close() {
    closed = true;
    thread.interrupt();
    keys.clear();
  }
}
