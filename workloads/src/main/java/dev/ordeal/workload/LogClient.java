package dev.ordeal.workload;

import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * One client of replicated logs: sends messages, polls from where it was, and commits what it has
 * seen. Only one client commits for each log, so that committed offsets never go back.
 *
 * @param logs the number of logs
 * @param sent the number of messages so far
 * @param positions where to poll next, by log
 * @param committed the last commit that was invoked, by log
 */
record LogClient(
    int logs,
    boolean transacts,
    long sent,
    Map<String, Long> positions,
    Map<String, Long> committed,
    long seed)
    implements Generator {

  /** A factor that keeps the messages of all clients distinct. */
  private static final int CLIENTS_MAX = 10_000;

  private static final int REPLAYS = 32;

  static LogClient of(int logs, boolean transacts, long seed) {
    return new LogClient(logs, transacts, 0, Map.of(), Map.of(), seed);
  }

  @Override
  public Step next(Context context) {
    if (!context.isAnyFree()) {
      return new Step.Later(Step.Later.WHEN_SOMETHING_COMPLETES, this);
    }
    int thread = context.firstFree();
    // All clients begin with the same seed.
    SplittableRandom random = new SplittableRandom(seed + thread);
    int drawn = random.nextInt(20);
    if (transacts && drawn < 6) {
      List<List<Object>> messages =
          LongStream.range(sent, sent + 1 + random.nextInt(3))
              .mapToObj(number ->
                  List.<Object>of(
                      Integer.toString(random.nextInt(logs)), number * CLIENTS_MAX + thread))
              .toList();
      return emit(
          thread,
          drawn < 2 ? "abort" : "transact",
          messages,
          with(sent + messages.size(), committed, random.nextLong()));
    }
    if (drawn < 10) {
      String log = Integer.toString(random.nextInt(logs));
      long message = sent * CLIENTS_MAX + thread;
      return emit(
          thread, "send", List.of(log, message), with(sent + 1, committed, random.nextLong()));
    }
    String own = Integer.toString(thread);
    long seen = positions.getOrDefault(own, 0L) - 1;
    if (drawn == 10 && thread < logs && seen > committed.getOrDefault(own, -1L)) {
      Map<String, Long> more = new LinkedHashMap<>(committed);
      more.put(own, seen);
      return emit(thread, "commit", Map.of(own, seen), with(sent, more, random.nextLong()));
    }
    if (drawn == 11) {
      return emit(thread, "committed", names(logs), with(sent, committed, random.nextLong()));
    }
    return emit(
        thread,
        "poll",
        offsets(logs, random.nextInt(REPLAYS) == 0 ? Map.of() : positions),
        with(sent, committed, random.nextLong()));
  }

  private static Step emit(int thread, String f, Object value, LogClient rest) {
    return new Step.Emit(thread, new Operation(f, null, value), rest);
  }

  static List<String> names(int logs) {
    return IntStream.range(0, logs).mapToObj(Integer::toString).toList();
  }

  /** Returns where to poll each log; without a position, from its start. */
  static Map<String, Long> offsets(int logs, Map<String, Long> positions) {
    Map<String, Long> offsets = new LinkedHashMap<>();
    names(logs).forEach(log -> offsets.put(log, positions.getOrDefault(log, 0L)));
    return offsets;
  }

  private LogClient with(long nowSent, Map<String, Long> nowCommitted, long nextSeed) {
    return new LogClient(logs, transacts, nowSent, positions, nowCommitted, nextSeed);
  }

  @Override
  public Generator update(Context context, Event event) {
    return event.type() == EventType.OK && event.operation().f().equals("poll")
        ? new LogClient(
            logs, transacts, sent, after(positions, event.operation().value()), committed, seed)
        : this;
  }

  /** Returns where to poll next once these messages have been polled. */
  static Map<String, Long> after(Map<String, Long> positions, Object polled) {
    Map<String, Long> next = new LinkedHashMap<>(positions);
    if (polled instanceof Map<?, ?> logs) {
      logs.forEach((log, messages) -> {
        if (messages instanceof List<?> list
            && !list.isEmpty()
            && list.get(list.size() - 1) instanceof List<?> last
            && !last.isEmpty()
            && last.get(0) instanceof Long offset) {
          next.merge((String) log, offset + 1, Math::max);
        }
      });
    }
    return next;
  }
}
