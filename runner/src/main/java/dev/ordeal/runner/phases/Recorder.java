package dev.ordeal.runner.phases;

import dev.ordeal.history.Call;
import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.HistoryWriter;
import dev.ordeal.history.Operation;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.report.secret.Secrets;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.EnumMap;
import java.util.Map;

/** Gives events their index and time, writes them immediately and counts outcomes. */
public final class Recorder {
  private final HistoryWriter writer;
  private final Scheduler scheduler;
  private final long originNanos;
  private final Map<EventType, Long> counts = new EnumMap<>(EventType.class);
  private final FaultEffects faults = new FaultEffects(true);
  private long index;

  /** Begins the trial's time now. */
  public Recorder(HistoryWriter writer, Scheduler scheduler) {
    this.writer = writer;
    this.scheduler = scheduler;
    this.originNanos = scheduler.now();
    for (EventType type : EventType.values()) {
      counts.put(type, 0L);
    }
  }

  /** Returns nanoseconds since the trial began. */
  public long now() {
    return scheduler.now() - originNanos;
  }

  /** Returns the scheduler's time for a time of the trial, or its last where there is none. */
  public long schedulerTime(long trialNanos) {
    return trialNanos > Long.MAX_VALUE - originNanos ? Long.MAX_VALUE : originNanos + trialNanos;
  }

  /**
   * Keeps an event that happens now.
   *
   * @throws UncheckedIOException if it cannot be kept: the trial must not go on unrecorded
   */
  public Event record(int process, EventType type, Operation operation, String node, String error) {
    Event event = new Event(index++, now(), process, type, operation, node, error);
    try {
      writer.append(
          error == null
              ? event
              : new Event(
                  event.index(), event.time(), process, type, operation, node, masked(error)));
    } catch (IOException e) {
      throw new WriteFailure(e);
    }
    if (!event.isNemesis()) {
      counts.merge(type, 1L, Long::sum);
    }
    faults.accept(event);
    return event;
  }

  /** Returns how many faults were seen to take effect. */
  public int effectiveFaults() {
    return faults.effective();
  }

  /** Checkers read the beginning of an error that tells of a mismatch. */
  private static String masked(String error) {
    String kept = error.startsWith(Call.CAS_MISMATCH) ? Call.CAS_MISMATCH : "";
    return kept + Secrets.masked(error.substring(kept.length()));
  }

  /** Returns how many events of this type clients had so far. */
  public long count(EventType type) {
    return counts.get(type);
  }

  /** The history, and not a file of a node, cannot be written. */
  public static final class WriteFailure extends UncheckedIOException {
    private static final long serialVersionUID = 1;

    private WriteFailure(IOException cause) {
      super("cannot write the history: " + cause.getMessage(), cause);
    }
  }
}
