package dev.ordeal.environments.stdio;

import dev.ordeal.environments.SentMessage;
import dev.ordeal.harness.target.MessageText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Records the messages between nodes and services, for a diagram. It finds those about an operation
 * by the keys and values that both mention.
 */
final class Conversation {
  private static final int LABEL_MAX = 24;

  /** Fields of a body that say nothing about its content. */
  private static final Set<String> ENVELOPE = Set.of("type", "msg_id", "in_reply_to");

  /** A request and its reply, which have the asker and the request's number in common. */
  private record Exchange(String asker, Object number) {
    static Exchange of(Message message) {
      Long answered = message.inReplyTo();
      return answered == null
          ? new Exchange(message.src(), message.body().getOrDefault("msg_id", message))
          : new Exchange(message.dest(), answered);
    }
  }

  private record Sent(Message message, long nanos) {}

  /** By the number of the message, in the order of sending. */
  private final Map<Long, Sent> sent = new LinkedHashMap<>();

  private final Map<Long, Long> receivedNanos = new LinkedHashMap<>();
  private boolean recording;

  void begin() {
    recording = true;
  }

  void sent(long id, Message message, long nanos) {
    if (recording) {
      sent.put(id, new Sent(message, nanos));
    }
  }

  void received(long id, long nanos) {
    if (recording) {
      receivedNanos.putIfAbsent(id, nanos);
    }
  }

  /**
   * Returns the messages about these requests of clients; all if the requests have no content. The
   * first field of a request says what it is about: a key, or an element of a set.
   */
  List<SentMessage> about(List<Map<String, Object>> requests) {
    Set<String> subjects = new LinkedHashSet<>();
    for (Map<String, Object> request : requests) {
      request.values().stream().skip(1).limit(1).forEach(first -> addContent(first, subjects));
    }
    Set<Exchange> relevant = new HashSet<>();
    for (Sent each : sent.values()) {
      if (subjects.isEmpty() || !Collections.disjoint(subjects, content(each.message.body()))) {
        relevant.add(Exchange.of(each.message));
      }
    }
    List<SentMessage> messages = new ArrayList<>();
    sent.forEach((id, each) -> {
      if (relevant.contains(Exchange.of(each.message))) {
        messages.add(
            new SentMessage(
                each.message.src(),
                each.message.dest(),
                each.nanos,
                receivedNanos.getOrDefault(id, SentMessage.NEVER),
                text(each.message.body())));
      }
    });
    return messages;
  }

  /** Returns all keys and values as texts, since the keys of JSON objects are always texts. */
  private static Set<String> content(Map<String, Object> body) {
    Set<String> content = new HashSet<>();
    body.forEach((name, value) -> {
      if (!ENVELOPE.contains(name)) {
        addContent(value, content);
      }
    });
    return content;
  }

  private static void addContent(Object json, Set<String> content) {
    if (json instanceof Map<?, ?> fields) {
      fields.forEach((name, value) -> {
        content.add((String) name);
        addContent(value, content);
      });
    } else if (json instanceof List<?> values) {
      values.forEach(value -> addContent(value, content));
    } else if (json != null) {
      content.add(json.toString());
    }
  }

  private static MessageText text(Map<String, Object> body) {
    StringBuilder label = new StringBuilder(String.valueOf(body.getOrDefault("type", "")));
    body.forEach((name, value) -> {
      if (!ENVELOPE.contains(name)) {
        label.append(' ').append(Message.json(value));
      }
    });
    String words = label.toString().replace("\"", "").strip();
    return new MessageText(
        words.length() > LABEL_MAX ? words.substring(0, LABEL_MAX - 1) + "…" : words,
        Message.json(body),
        MessageText.Weight.ESSENTIAL);
  }
}
