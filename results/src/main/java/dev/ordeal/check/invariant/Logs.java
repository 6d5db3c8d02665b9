package dev.ordeal.check.invariant;

import dev.ordeal.check.anomaly.Anomaly;
import dev.ordeal.check.anomaly.Anomaly.Involved;
import dev.ordeal.check.anomaly.Observed;
import dev.ordeal.check.explain.Phrases;
import dev.ordeal.history.Call;
import dev.ordeal.history.Calls;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Messages stay in their logs, in order, as in Kafka. Each offset of a log has one message, and
 * each message one offset, unless it was sent again. A poll returns all messages from an offset on,
 * up to some later one. An acknowledged message is lost if no poll returned it, although one
 * returned a later message. No poll returns a message whose send failed. Committed offsets are
 * never older than the last acknowledged commit.
 */
final class Logs implements Invariant<Logs.Found> {
  private static final int SHOWN_MAX = 20;

  /** What the calls prove. */
  record Found(
      long acknowledged, long polled, long unseen, List<Call> transactions, List<Anomaly> wrong) {}

  @Override
  public String name() {
    return "log";
  }

  @Override
  public String asks() {
    return "no message of a log is lost, skipped or out of order, and no commit is lost";
  }

  @Override
  public List<Call> judged(Calls calls) {
    return JepsenKafka.retold(calls).stream().flatMap(LogTransactions::sends).toList();
  }

  @Override
  public Found count(List<Call> calls) {
    Map<String, Log> logs = new TreeMap<>();
    List<Anomaly> wrong = new ArrayList<>();
    List<Polled> polls = new ArrayList<>();
    noteSends(calls, logs);
    for (Call call : calls) {
      if (call.outcome() == Call.Outcome.OK) {
        switch (call.operation().f()) {
          case "send" -> sent(call, logs, wrong);
          case "poll" -> polled(call, logs, polls, wrong);
          default -> {
            // Commits are judged by themselves.
          }
        }
      }
    }
    polls.forEach(poll -> skipped(poll, wrong));
    logs.values().forEach(log -> log.addLost(wrong));
    logs.values().forEach(log -> log.addFailed(wrong));
    new Commits(calls).addWrong(wrong);
    long acknowledged = logs.values().stream().mapToLong(log -> log.sends.size()).sum();
    long polled = logs.values().stream().mapToLong(log -> log.polls.size()).sum();
    long unseen = logs.values().stream().mapToLong(Log::unseen).sum();
    return new Found(
        acknowledged,
        polled,
        unseen,
        calls.stream().filter(call -> call.operation().f().equals("transact")).toList(),
        wrong);
  }

  /** Notes how often each message may have been appended, and which sends failed. */
  private static void noteSends(List<Call> calls, Map<String, Log> logs) {
    for (Call call : calls) {
      if (call.operation().f().equals("send")
          && call.operation().value() instanceof List<?> pair
          && pair.size() == 2) {
        Log log = logs.computeIfAbsent(String.valueOf(pair.get(0)), Log::new);
        if (call.outcome() == Call.Outcome.FAIL) {
          log.failed.putIfAbsent(pair.get(1), call);
        } else if (!log.maybeAppended.add(pair.get(1))) {
          log.repeated.add(pair.get(1));
        }
      }
    }
  }

  /** One log, as clients saw it. */
  private static final class Log {
    private final String name;

    /** By offset: the first call that showed its message. */
    private final TreeMap<Long, Entry> entries = new TreeMap<>();

    private final Map<Object, Entry> byMessage = new LinkedHashMap<>();
    private final Set<Object> maybeAppended = new HashSet<>();
    private final Map<Object, Call> failed = new LinkedHashMap<>();

    /** Messages that were sent more than once, and so can have several offsets. */
    private final Set<Object> repeated = new HashSet<>();

    private final TreeMap<Long, Call> sends = new TreeMap<>();
    private final TreeMap<Long, Call> polls = new TreeMap<>();

    /** For each process, the last offset that it got for a message. */
    private final Map<Integer, Entry> lastSent = new LinkedHashMap<>();

    Log(String name) {
      this.name = name;
    }

    private void add(Entry entry, List<Anomaly> wrong) {
      Entry there = entries.putIfAbsent(entry.offset, entry);
      if (there != null && !Objects.equals(there.message, entry.message)) {
        wrong.add(
            anomaly(
                "two messages at one offset",
                "offset %s of log %s has message %s for %s, but message %s for %s"
                    .formatted(
                        entry.offset, name, there.message, there.who(), entry.message, entry.who()),
                there.call,
                entry.call));
      }
      Entry same = byMessage.putIfAbsent(entry.message, entry);
      if (same != null && same.offset != entry.offset && !repeated.contains(entry.message)) {
        wrong.add(
            anomaly(
                "one message at two offsets",
                "message %s of log %s is at offset %s for %s, but at offset %s for %s"
                    .formatted(
                        entry.message, name, same.offset, same.who(), entry.offset, entry.who()),
                same.call,
                entry.call));
      }
    }

    private void addFailed(List<Anomaly> wrong) {
      failed.forEach((message, send) -> {
        Entry seen = byMessage.get(message);
        if (seen != null && !maybeAppended.contains(message)) {
          boolean isAborted = LogTransactions.ABORTED.equals(send.error());
          wrong.add(
              anomaly(
                  isAborted ? "aborted message polled" : "failed message polled",
                  "%s returned message %s of log %s, but %s"
                      .formatted(
                          seen.who(),
                          message,
                          name,
                          isAborted ? send.error() : "its send had failed"),
                  send,
                  seen.call));
        }
      });
    }

    private void addLost(List<Anomaly> wrong) {
      if (polls.isEmpty()) {
        return;
      }
      sends
          .headMap(polls.lastKey())
          .forEach((offset, send) -> {
            if (!polls.containsKey(offset)) {
              wrong.add(
                  anomaly(
                      "lost message",
                      ("message %s of log %s was acknowledged at offset %s %s, but no"
                              + " poll returned it, although one returned offset %s")
                          .formatted(
                              messageOf(send),
                              name,
                              offset,
                              Wording.atAndThrough(send),
                              polls.lastKey()),
                      send,
                      polls.lastEntry().getValue()));
            }
          });
    }

    private long unseen() {
      return polls.isEmpty() ? sends.size() : sends.tailMap(polls.lastKey(), false).size();
    }
  }

  /** A message at an offset, and the call that returned it. */
  private record Entry(long offset, Object message, Call call) {
    String who() {
      return Observed.who(call) + " " + Phrases.at(call);
    }
  }

  /** The messages of one log that a poll returned. */
  private record Polled(Call call, Log log, List<Entry> entries) {}

  private static Anomaly anomaly(String kind, String sentence, Call... calls) {
    List<Involved> involved = new ArrayList<>();
    for (Call call : calls) {
      involved.add(new Involved("wrong", call));
    }
    return Anomaly.of(kind, sentence, involved);
  }

  private static Object messageOf(Call send) {
    return ((List<?>) send.operation().value()).get(1);
  }

  private static void sent(Call call, Map<String, Log> logs, List<Anomaly> wrong) {
    if (!(call.result() instanceof List<?> result)
        || result.size() != 3
        || !(result.get(1) instanceof Long offset)) {
      throw Wording.wrong(call, "the log, the offset and the message");
    }
    Log log = logs.computeIfAbsent(String.valueOf(result.get(0)), Log::new);
    Entry entry = new Entry(offset, result.get(2), call);
    log.add(entry, wrong);
    log.sends.put(offset, call);
    Entry before = log.lastSent.put(call.process(), entry);
    if (before != null && before.offset >= offset) {
      wrong.add(
          anomaly(
              "offset went back",
              "a message to log %s got offset %s %s, after one of the same client had got offset %s"
                  .formatted(log.name, offset, Phrases.at(call), before.offset),
              before.call,
              call));
    }
  }

  /** Records the messages that a poll returned of each log. */
  private static void polled(
      Call call, Map<String, Log> logs, List<Polled> polls, List<Anomaly> wrong) {
    if (!(call.result() instanceof Map<?, ?> result)) {
      throw Wording.wrong(call, "the messages of each log");
    }
    result.forEach((name, messages) -> {
      Log log = logs.computeIfAbsent((String) name, Log::new);
      List<Entry> entries = entries(call, messages);
      for (Entry entry : entries) {
        log.add(entry, wrong);
        log.polls.putIfAbsent(entry.offset, call);
      }
      polls.add(new Polled(call, log, entries));
    });
  }

  private static List<Entry> entries(Call poll, Object messages) {
    List<Entry> entries = new ArrayList<>();
    if (messages instanceof List<?> list) {
      for (Object pair : list) {
        if (!(pair instanceof List<?> both)
            || both.size() != 2
            || !(both.get(0) instanceof Long offset)) {
          throw Wording.wrong(poll, "pairs of an offset and a message for each log");
        }
        entries.add(new Entry(offset, both.get(1), poll));
      }
    }
    return entries;
  }

  /** Finds a message that a poll left out or returned in the wrong order. */
  private static void skipped(Polled poll, List<Anomaly> wrong) {
    Call call = poll.call;
    Log log = poll.log;
    // A poll that names no offset may begin anywhere.
    long next = poll.entries.isEmpty() ? 0 : poll.entries.get(0).offset;
    if (call.operation().value() instanceof Map<?, ?> offsets) {
      next = offsets.get(log.name) instanceof Long from ? from : 0;
    }
    for (Entry entry : poll.entries) {
      if (entry.offset < next) {
        wrong.add(
            anomaly(
                "poll went back",
                "%s returned offset %s of log %s %s, where %s or more was next"
                    .formatted(Observed.who(call), entry.offset, log.name, Phrases.at(call), next),
                call));
        return;
      }
      Map.Entry<Long, Entry> left = log.entries.ceilingEntry(next);
      if (left.getKey() < entry.offset) {
        wrong.add(
            anomaly(
                "skipped message",
                "%s returned offset %s of log %s %s, but not message %s at offset %s before it"
                    .formatted(
                        Observed.who(call),
                        entry.offset,
                        log.name,
                        Phrases.at(call),
                        left.getValue().message,
                        left.getKey()),
                call,
                left.getValue().call));
        return;
      }
      next = entry.offset + 1;
    }
  }

  @Override
  public Finding conclude(List<Found> keys) {
    List<Anomaly> wrong = new ArrayList<>();
    keys.forEach(found -> wrong.addAll(found.wrong()));
    long acknowledged = keys.stream().mapToLong(Found::acknowledged).sum();
    long polled = keys.stream().mapToLong(Found::polled).sum();
    long unseen = keys.stream().mapToLong(Found::unseen).sum();
    if (!wrong.isEmpty()) {
      List<Involved> involved = new ArrayList<>();
      wrong.stream().limit(SHOWN_MAX).forEach(each -> involved.addAll(each.involved()));
      Map<String, Integer> kinds = new TreeMap<>();
      wrong.forEach(each -> kinds.merge(each.kind(), 1, Integer::sum));
      List<String> counted = new ArrayList<>();
      kinds.forEach((kind, count) -> counted.add(kind + " (" + Phrases.number(count) + ")"));
      return Finding.invalid(
          new Anomaly(wrong.get(0).kind(), wrong.get(0).headline(), involved),
          wrong.size() == 1 ? "" : "Found: " + String.join(", ", counted) + ".");
    }
    if (polled == 0) {
      return Finding.unknown("No message was polled.");
    }
    List<Call> transactions = keys.stream().flatMap(key -> key.transactions().stream()).toList();
    if (!transactions.isEmpty()
        && transactions.stream().noneMatch(call -> call.outcome() == Call.Outcome.OK)) {
      return Finding.unknown(
          "No transaction succeeded; the first ended with: " + transactions.get(0).error());
    }
    if (!transactions.isEmpty() && unseen > 0) {
      return Finding.unknown(
          "No poll reached the last %s; a transaction may hang."
              .formatted(Phrases.count(unseen, "acknowledged message")));
    }
    return Finding.valid(
        "No message lost, skipped or out of order: %s acknowledged, %s polled%s."
            .formatted(
                Phrases.number(acknowledged),
                Phrases.number(polled),
                unseen == 0
                    ? ""
                    : ", and " + Phrases.number(unseen) + " at the end of logs not polled yet"));
  }
}
