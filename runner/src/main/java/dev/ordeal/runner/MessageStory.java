package dev.ordeal.runner;

import dev.ordeal.check.Counterexample;
import dev.ordeal.check.Verdict;
import dev.ordeal.check.anomaly.Anomaly;
import dev.ordeal.environments.SentMessage;
import dev.ordeal.harness.target.MessageText.Weight;
import dev.ordeal.history.Call;
import dev.ordeal.history.text.Json;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Selects the messages that led to a wrong answer: each could influence one of the operations that
 * prove the violation, because a chain of messages leads from its receiver to the answer.
 */
final class MessageStory {
  /** More messages than this make the diagram hard to follow. */
  static final int MESSAGES_MAX = 40;

  private final List<Call> operations;
  private final long beginNanos;

  /** For each operation and node, the time since which the node may act for the operation. */
  private final Map<Call, Map<String, Long>> informed = new HashMap<>();

  /** For each node, the time until which it could influence one of the answers. */
  private final Map<String, Long> influence = new HashMap<>();

  private MessageStory(List<Call> operations) {
    this.operations = operations;
    beginNanos = operations.stream().mapToLong(Call::callTime).min().orElseThrow();
    for (Call each : operations) {
      influence.merge(each.node(), end(each), Math::max);
      informed.put(each, new HashMap<>(Map.of(each.node(), each.callTime())));
    }
  }

  /**
   * Returns the operations that prove the violation, if clients saw one. Without a counterexample,
   * many can have the same role, for example all lost elements; then it returns the first of them.
   */
  static List<Call> operations(Verdict verdict) {
    if (!(verdict instanceof Verdict.Invalid invalid)) {
      return List.of();
    }
    Counterexample counterexample = invalid.counterexample();
    List<Call> operations = new ArrayList<>();
    if (counterexample != null) {
      operations.add(counterexample.unplaced());
    }
    Set<String> roles = new HashSet<>();
    List<Anomaly.Involved> involved =
        invalid.anomaly() == null ? List.of() : invalid.anomaly().involved();
    for (Anomaly.Involved each : involved) {
      if (!operations.contains(each.call()) && (roles.add(each.role()) || counterexample != null)) {
        operations.add(each.call());
      }
    }
    String key = operations.isEmpty() ? null : operations.get(0).operation().key();
    operations.removeIf(
        each -> each.node() == null || !Objects.equals(each.operation().key(), key));
    return List.copyOf(operations);
  }

  /**
   * Returns the story in the order of sending.
   *
   * @param operations at least one operation
   * @param messages all messages about the key, in the trial's time
   */
  static List<SentMessage> of(List<Call> operations, List<SentMessage> messages) {
    return new MessageStory(operations).select(messages);
  }

  private List<SentMessage> select(List<SentMessage> messages) {
    messages.stream()
        .filter(each -> each.receivedNanos() != SentMessage.NEVER)
        .sorted(Comparator.comparingLong(SentMessage::receivedNanos))
        .forEach(this::inform);
    List<SentMessage> latestFirst = new ArrayList<>(messages);
    latestFirst.sort(Comparator.comparingLong(MessageStory::decisiveNanos).reversed());
    List<SentMessage> story = new ArrayList<>();
    for (SentMessage each : latestFirst) {
      boolean lost = each.receivedNanos() == SentMessage.NEVER;
      if (decisiveNanos(each) > influence.getOrDefault(lost ? each.from() : each.to(), -1L)) {
        continue;
      }
      influence.merge(each.from(), each.sentNanos(), Math::max);
      if (each.sentNanos() >= beginNanos && isShown(each) && story.size() < MESSAGES_MAX) {
        story.add(each);
      }
    }
    Collections.reverse(story);
    story.sort(Comparator.comparingLong(SentMessage::sentNanos));
    return List.copyOf(story);
  }

  private void inform(SentMessage message) {
    for (Map<String, Long> nodes : informed.values()) {
      if (nodes.getOrDefault(message.from(), Long.MAX_VALUE) <= message.sentNanos()) {
        nodes.merge(message.to(), message.receivedNanos(), Math::min);
      }
    }
  }

  private static long decisiveNanos(SentMessage message) {
    return message.receivedNanos() == SentMessage.NEVER
        ? message.sentNanos()
        : message.receivedNanos();
  }

  private boolean isShown(SentMessage message) {
    return switch (message.text().weight()) {
      case ESSENTIAL -> true;
      case OTHER -> false;
      case ROUTINE ->
          operations.stream()
              .anyMatch(each ->
                  message.sentNanos() < end(each)
                      && message.sentNanos()
                          >= informed.get(each).getOrDefault(message.from(), Long.MAX_VALUE));
    };
  }

  private static long end(Call call) {
    return call.returnIndex() == Call.NEVER ? Long.MAX_VALUE : call.returnTime();
  }

  /**
   * Returns the contents of {@code messages.json}: the operations by their index, and the story.
   */
  static String json(List<Call> operations, List<SentMessage> story) {
    List<Map<String, Object>> messages = new ArrayList<>();
    for (SentMessage each : story) {
      Map<String, Object> message = new LinkedHashMap<>();
      message.put("from", each.from());
      message.put("to", each.to());
      message.put("sent", each.sentNanos());
      message.put(
          "received", each.receivedNanos() == SentMessage.NEVER ? null : each.receivedNanos());
      message.put("label", each.text().label());
      message.put("details", each.text().details());
      message.put("routine", each.text().weight() == Weight.ROUTINE);
      messages.add(message);
    }
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("operations", operations.stream().map(Call::callIndex).toList());
    json.put("messages", messages);
    return Json.indented(json);
  }
}
