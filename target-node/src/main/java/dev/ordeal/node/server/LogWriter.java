package dev.ordeal.node.server;

import dev.ordeal.node.format.FormatVersion;
import dev.ordeal.node.paxos.LogRecord;
import dev.ordeal.node.paxos.Output;
import dev.ordeal.node.storage.Wal;
import dev.ordeal.node.wire.LogRecordCodec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the records of the core to the log in ticket order, on a thread of its own.
 *
 * <p>Group commit: all records that are waiting when a force returns go into the next frame. The
 * first error ends the writer, without a retry. The thread must never be interrupted, because an
 * interrupt would close the file.
 */
final class LogWriter implements Runnable {

  /** A frame takes no further records beyond this size. */
  private static final long FRAME_BYTES_MAX = 1 << 20;

  private static final Logger LOG = LoggerFactory.getLogger(LogWriter.class);

  /** Marks the end of the queue; no real ticket is this high. */
  private static final long STOP_TICKET = Long.MAX_VALUE;

  private final Wal wal;
  private final FormatVersion format;
  private final LongConsumer durable;
  private final Consumer<Throwable> failed;
  private final NodeMetrics metrics;
  private final Queue<Output.Persist> queue = new ConcurrentLinkedQueue<>();
  private final Semaphore flushes = new Semaphore(0);
  private volatile long droppable;

  /**
   * @param format the version of the log
   * @param durable is called with the last ticket of a frame after its force has returned
   * @param failed is called with the first error, after which nothing is written
   */
  LogWriter(
      Wal wal,
      FormatVersion format,
      LongConsumer durable,
      Consumer<Throwable> failed,
      NodeMetrics metrics) {
    this.wal = wal;
    this.format = format;
    this.durable = durable;
    this.failed = failed;
    this.metrics = metrics;
  }

  /** Queues the records of the next ticket; an idle writer waits for {@link #flush}. */
  void persist(Output.Persist persist) {
    queue.add(persist);
  }

  /** Lets the writer begin with the queued records, so that they share a frame. */
  void flush() {
    if (!queue.isEmpty()) {
      flushes.release();
    }
  }

  /**
   * Lets the writer delete segments that only hold records of lower tickets. It does so after its
   * next frame.
   */
  void drop(Output.DropLog drop) {
    droppable = drop.beforeTicket();
  }

  /** Ends the thread once the queue is written. */
  void stop() {
    queue.add(new Output.Persist(STOP_TICKET, List.of()));
    flush();
  }

  @Override
  public void run() {
    try {
      while (true) {
        flushes.drainPermits();
        Output.Persist first = queue.poll();
        if (first == null) {
          flushes.acquire();
        } else if (isStop(first) || !writeFrame(first)) {
          return;
        }
      }
    } catch (InterruptedException e) {
      failed.accept(e);
    } catch (IOException | RuntimeException | Error e) {
      failed.accept(e);
    } finally {
      close();
    }
  }

  /** Writes one frame; returns false if the writer must stop after it. */
  private boolean writeFrame(Output.Persist first) throws IOException {
    List<byte[]> records = new ArrayList<>();
    long bytes = 0;
    long ticket = 0;
    Output.Persist next = first;
    while (next != null && !isStop(next)) {
      for (LogRecord record : next.records()) {
        byte[] encoded = LogRecordCodec.encode(record, format);
        records.add(encoded);
        bytes += encoded.length;
      }
      ticket = next.ticket();
      next = bytes < FRAME_BYTES_MAX ? queue.poll() : null;
    }
    if (!records.isEmpty()) {
      long start = System.nanoTime();
      wal.append(records);
      metrics.forced(System.nanoTime() - start, records.size());
    }
    wal.mark(ticket);
    durable.accept(ticket);
    wal.dropBefore(droppable);
    return next == null || !isStop(next);
  }

  private static boolean isStop(Output.Persist persist) {
    return persist.ticket() == STOP_TICKET;
  }

  private void close() {
    try {
      wal.close();
    } catch (IOException e) {
      LOG.warn("cannot close the log: {}", e.getMessage());
    }
  }
}
