package dev.ordeal.environments.stdio;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * A node in Java for all workloads. The first node keeps the state, and the others pass requests on
 * to it. Only a {@code g-set} is on all nodes, which tell it to each other now and then.
 *
 * <p>Arguments are the workload, and {@code wrong} for a program that is subtly wrong: {@code
 * leader.js} makes the same mistakes. The wrong {@code g-set} sends new elements to one node only.
 */
final class JavaNode {
  private static final JsonMapper JSON = new JsonMapper();
  private static final TypeReference<Map<String, Object>> OBJECT = new TypeReference<>() {};
  private static final int GOSSIP_MILLIS = 200;
  private static final int BUFFER = 14;
  private static final int IDS = 100;
  private static final Set<String> ACKNOWLEDGED =
      Set.of("broadcast", "add", "write", "commit_offsets");

  private final String workload;
  private final boolean wrong;
  private final Random random = new Random();
  private final Map<Object, Map<String, Object>> waiting = new HashMap<>();
  private final Set<Object> elements = new LinkedHashSet<>();
  private final Map<String, Object> values = new HashMap<>();
  private final Map<String, Object> previous = new HashMap<>();
  private final Map<String, List<Object>> logs = new HashMap<>();
  private List<Object> news = new ArrayList<>();
  private String me;
  private List<String> nodes = List.of();
  private int sent;
  private long sum;

  private JavaNode(String workload, boolean wrong) {
    this.workload = workload;
    this.wrong = wrong;
  }

  /** Handles messages until there are no more. */
  public static void main(String[] arguments) throws IOException {
    JavaNode node = new JavaNode(arguments[0], arguments.length > 1);
    BufferedReader lines =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      node.handle(JSON.readValue(line, OBJECT));
    }
    System.exit(0);
  }

  private static Map<String, Object> fields(Object... namesAndValues) {
    Map<String, Object> fields = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      fields.put((String) namesAndValues[i], namesAndValues[i + 1]);
    }
    return fields;
  }

  private void send(Object dest, Map<String, Object> body) {
    System.out.println(JSON.writeValueAsString(fields("src", me, "dest", dest, "body", body)));
  }

  private void reply(Map<String, Object> request, Map<String, Object> answer) {
    Map<?, ?> body = (Map<?, ?>) request.get("body");
    Map<String, Object> reply = fields("type", body.get("type") + "_ok");
    reply.putAll(answer);
    reply.put("in_reply_to", body.get("msg_id"));
    send(request.get("src"), reply);
  }

  @SuppressWarnings("unchecked")
  private synchronized void handle(Map<String, Object> message) {
    Map<String, Object> body = (Map<String, Object>) message.get("body");
    String type = (String) body.get("type");
    switch (type) {
      case "init" -> {
        me = (String) body.get("node_id");
        nodes = (List<String>) body.get("node_ids");
        reply(message, Map.of());
        if (workload.equals("g-set")) {
          ScheduledFuture<?> _ =
              Executors.newScheduledThreadPool(2)
                  .scheduleWithFixedDelay(
                      this::gossip, GOSSIP_MILLIS, GOSSIP_MILLIS, TimeUnit.MILLISECONDS);
        }
      }
      case "topology" -> reply(message, Map.of());
      case "gossip" -> ((List<Object>) body.get("value")).forEach(this::learn);
      case "ask" ->
          reply(message, fields("answer", execute((Map<String, Object>) body.get("request"))));
      case "ask_ok" -> {
        Map<String, Object> request = waiting.remove(body.get("in_reply_to"));
        if (request != null) {
          reply(request, (Map<String, Object>) body.get("answer"));
        }
      }
      default -> serve(message, body, type);
    }
  }

  private void serve(Map<String, Object> message, Map<String, Object> body, String type) {
    if (workload.equals("g-set") || me.equals(nodes.get(0))) {
      reply(message, execute(body));
      return;
    }
    sent++;
    if (wrong && ACKNOWLEDGED.contains(type)) {
      reply(message, Map.of());
    } else {
      waiting.put(sent, message);
    }
    send(nodes.get(0), fields("type", "ask", "msg_id", sent, "request", body));
  }

  private synchronized void gossip() {
    List<Object> value = wrong ? news : new ArrayList<>(elements);
    news = new ArrayList<>();
    String other = nodes.get(random.nextInt(nodes.size()));
    if (!value.isEmpty() && !other.equals(me)) {
      send(other, fields("type", "gossip", "value", value));
    }
  }

  private void learn(Object element) {
    if (elements.add(element)) {
      news.add(element);
    }
  }

  private Map<String, Object> execute(Map<String, Object> request) {
    Object value = request.get("value");
    String key = String.valueOf(request.get("key"));
    return switch ((String) request.get("type")) {
      case "echo" -> fields("echo", shortened((String) request.get("echo")));
      case "generate" -> fields("id", wrong ? random.nextInt(IDS) : ++sum);
      case "broadcast" -> learned(request.get("message"));
      case "add" -> {
        sum += ((Number) request.getOrDefault("delta", 0)).longValue();
        yield request.containsKey("element") ? learned(request.get("element")) : Map.of();
      }
      case "read" ->
          switch (workload) {
            case "broadcast" -> fields("messages", elements);
            case "g-set" -> fields("value", elements);
            case "lin-kv" -> fields("value", values.get(key));
            default -> fields("value", sum);
          };
      case "write" -> written(key, value);
      case "cas" ->
          Objects.equals(values.get(key), request.get("from"))
              ? written(key, request.get("to"))
              : fields("type", "error", "code", 22, "text", "it has another value");
      case "txn" -> fields("txn", transact((List<?>) request.get("txn")));
      case "send" -> {
        List<Object> log = logs.computeIfAbsent(key, each -> new ArrayList<>());
        log.add(request.get("msg"));
        yield fields("offset", log.size() - 1);
      }
      case "poll" -> fields("msgs", polled((Map<?, ?>) request.get("offsets")));
      case "commit_offsets" -> {
        ((Map<?, ?>) request.get("offsets"))
            .forEach((log, offset) -> written((String) log, offset));
        yield Map.of();
      }
      case "list_committed_offsets" -> {
        Map<String, Object> offsets = new LinkedHashMap<>(values);
        offsets.keySet().retainAll((List<?>) request.get("keys"));
        yield fields("offsets", offsets);
      }
      default -> throw new IllegalArgumentException("unknown request " + request);
    };
  }

  private String shortened(String text) {
    return wrong ? text.substring(0, Math.min(BUFFER, text.length())) : text;
  }

  private Map<String, Object> learned(Object element) {
    learn(element);
    return Map.of();
  }

  private Map<String, Object> written(String key, Object value) {
    values.put(key, value);
    return Map.of();
  }

  private List<Object> transact(List<?> steps) {
    List<Object> results = new ArrayList<>();
    for (Object each : steps) {
      List<?> step = (List<?>) each;
      String key = String.valueOf(step.get(1));
      Object result = step.get(2);
      switch ((String) step.get(0)) {
        case "r" -> result = (wrong ? previous : values).get(key);
        case "w" -> write(key, result);
        default -> {
          List<Object> list = new ArrayList<>((List<?>) values.getOrDefault(key, List.of()));
          list.add(result);
          write(key, list);
        }
      }
      results.add(Arrays.asList(step.get(0), step.get(1), result));
    }
    return results;
  }

  private void write(String key, Object value) {
    previous.put(key, values.put(key, value));
  }

  private Map<String, Object> polled(Map<?, ?> offsets) {
    Map<String, Object> found = new LinkedHashMap<>();
    offsets.forEach((log, offset) -> {
      List<Object> all = logs.getOrDefault(log, List.of());
      List<Object> messages = new ArrayList<>();
      int from = Math.max(((Number) offset).intValue(), wrong ? all.size() - 2 : 0);
      for (int i = from; i < all.size(); i++) {
        messages.add(List.of(i, all.get(i)));
      }
      found.put((String) log, messages);
    });
    return found;
  }
}
