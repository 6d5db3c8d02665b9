package dev.ordeal.targetapi.stdio;

import dev.ordeal.harness.target.MessageProgram;
import dev.ordeal.harness.target.MessageProgram.ProtocolException;
import dev.ordeal.history.Operation;
import dev.ordeal.targetapi.stdio.Rpc.Expected;
import dev.ordeal.workload.Completion;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** The requests of each workload, as Maelstrom defines them. */
final class Protocol {
  private static final String READ = "read";
  private static final String VALUE = "value";

  private static final String TXN = "txn";

  /** The registers or lists of each key in transactional workloads. */
  private static final String NAMES = "xyz";

  /** Error codes after which the request certainly had no effect. */
  private static final Set<Long> DEFINITE = Set.of(1L, 10L, 11L, 12L, 14L, 20L, 21L, 22L, 30L);

  /** Requests that change nothing, so that any error is a definite failure. */
  private static final Set<String> READS = Set.of(READ, "final-read", "poll", "committed", "echo");

  private static final long KEY_DOES_NOT_EXIST = 20;

  private static final Map<String, Map<String, Rpc>> WORKLOADS = new LinkedHashMap<>();

  static {
    WORKLOADS.put(
        "echo", Map.of("echo", Rpc.answered("echo", with("echo"), "echo", Expected.ANYTHING)));
    WORKLOADS.put(
        "unique-ids",
        Map.of("generate", Rpc.answered("generate", Protocol::none, "id", Expected.ANYTHING)));
    WORKLOADS.put(
        "broadcast",
        Map.of(
            "broadcast",
            Rpc.acknowledged("broadcast", with("message")),
            READ,
            Rpc.answered(READ, Protocol::none, "messages", Expected.LIST)));
    WORKLOADS.put(
        "g-set",
        Map.of(
            "add",
            Rpc.acknowledged("add", with("element")),
            READ,
            Rpc.answered(READ, Protocol::none, VALUE, Expected.LIST)));
    Rpc sum = Rpc.answered(READ, Protocol::none, VALUE, Expected.INTEGER);
    Map<String, Rpc> counter =
        Map.of("add", Rpc.acknowledged("add", with("delta")), READ, sum, "final-read", sum);
    WORKLOADS.put("g-counter", counter);
    WORKLOADS.put("pn-counter", counter);
    WORKLOADS.put(
        "lin-kv",
        Map.of(
            READ,
            Rpc.answered(READ, Protocol::key, VALUE, Expected.ANYTHING),
            "write",
            Rpc.acknowledged("write", Protocol::keyAndValue),
            "cas",
            Rpc.acknowledged("cas", Protocol::comparison)));
    Rpc transactions = Rpc.answered(TXN, Protocol::transaction, TXN, Expected.LIST);
    WORKLOADS.put("append-txn", Map.of(TXN, transactions.resulting(Protocol::appended)));
    WORKLOADS.put("register-txn", Map.of(TXN, transactions.resulting(Protocol::transacted)));
    WORKLOADS.put(
        "kafka",
        Map.of(
            "send",
            Rpc.answered("send", Protocol::keyAndMessage, "offset", Expected.INTEGER)
                .resulting(Protocol::sent),
            "poll",
            Rpc.answered("poll", with("offsets"), "msgs", Expected.OBJECT)
                .resulting(Protocol::polled),
            "commit",
            Rpc.acknowledged("commit_offsets", with("offsets")),
            "committed",
            Rpc.answered("list_committed_offsets", with("keys"), "offsets", Expected.OBJECT)));
  }

  private Protocol() {}

  private static Map<String, Object> none(Operation operation) {
    return Map.of();
  }

  private static Function<Operation, Map<String, Object>> with(String field) {
    return operation -> MessageProgram.fields(field, operation.value());
  }

  /** Keys are integers here, and {@code k0}, {@code k1} and so on in histories. */
  private static Map<String, Object> key(Operation operation) {
    return MessageProgram.fields("key", Long.valueOf(operation.key().substring(1)));
  }

  private static Map<String, Object> keyAndValue(Operation operation) {
    Map<String, Object> fields = key(operation);
    fields.put(VALUE, operation.value());
    return fields;
  }

  private static Map<String, Object> comparison(Operation operation) {
    List<?> values = (List<?>) operation.value();
    Map<String, Object> fields = key(operation);
    fields.put("from", values.get(0));
    fields.put("to", values.get(1));
    return fields;
  }

  private static Map<String, Object> keyAndMessage(Operation operation) {
    List<?> values = (List<?>) operation.value();
    return MessageProgram.fields("key", values.get(0), "msg", values.get(1));
  }

  /** Returns the log, the offset and the message. */
  private static Object sent(Operation operation, Object offset) {
    List<?> values = (List<?>) operation.value();
    return List.of(values.get(0), offset, values.get(1));
  }

  /** Returns the messages of each log, where null is none. */
  private static Object polled(Operation operation, Object logs) throws ProtocolException {
    Map<Object, Object> polled = new LinkedHashMap<>();
    for (Map.Entry<?, ?> log : ((Map<?, ?>) logs).entrySet()) {
      Object messages = log.getValue() == null ? List.of() : log.getValue();
      if (!(messages instanceof List<?> pairs && pairs.stream().allMatch(Protocol::isMessage))) {
        throw new ProtocolException(
            "'msgs' must have a list of [offset, message] for each key, not " + messages);
      }
      polled.put(log.getKey(), messages);
    }
    return polled;
  }

  private static boolean isMessage(Object value) {
    return value instanceof List<?> pair && pair.size() == 2 && pair.get(0) instanceof Long;
  }

  /** Each register or list has an integer as its key here. */
  private static Map<String, Object> transaction(Operation operation) {
    long first = Long.parseLong(operation.key().substring(1)) * NAMES.length();
    List<Object> steps = new ArrayList<>();
    for (Object each : (List<?>) operation.value()) {
      List<?> step = (List<?>) each;
      long key = first + NAMES.indexOf((String) step.get(1));
      steps.add(Arrays.asList(step.get(0), key, step.get(2)));
    }
    return MessageProgram.fields(TXN, steps);
  }

  /** Returns the steps of the operation, with the results of its reads. */
  private static List<?> transacted(Operation operation, Object value) throws ProtocolException {
    List<?> answered = (List<?>) value;
    List<?> asked = (List<?>) transaction(operation).get(TXN);
    List<Object> steps = new ArrayList<>();
    for (int i = 0; i < asked.size(); i++) {
      List<?> request = (List<?>) asked.get(i);
      List<?> own = (List<?>) ((List<?>) operation.value()).get(i);
      if (answered.size() != asked.size()
          || !(answered.get(i) instanceof List<?> answer)
          || answer.size() != request.size()
          || !answer.subList(0, 2).equals(request.subList(0, 2))) {
        throw new ProtocolException(
            "'txn' must have the steps of the request, %s, not %s".formatted(asked, answered));
      }
      // Maps in some languages return 0 for a missing key. No client writes 0.
      Object found = Long.valueOf(0).equals(answer.get(2)) ? null : answer.get(2);
      steps.add(own.get(0).equals("r") ? Arrays.asList("r", own.get(1), found) : own);
    }
    return steps;
  }

  /** The same for lists, of which a read must return one. */
  private static Object appended(Operation operation, Object value) throws ProtocolException {
    List<?> steps = transacted(operation, value);
    for (Object each : steps) {
      List<?> step = (List<?>) each;
      if (step.get(0).equals("r") && step.get(2) != null && !(step.get(2) instanceof List)) {
        throw new ProtocolException("a read in 'txn' must return a list, not " + step.get(2));
      }
    }
    return steps;
  }

  /** Returns the names of the workloads. */
  static Set<String> workloads() {
    return WORKLOADS.keySet();
  }

  /** Returns the functions of all workloads. */
  static Set<String> functions() {
    Set<String> functions = new TreeSet<>();
    WORKLOADS.values().forEach(workload -> functions.addAll(workload.keySet()));
    return functions;
  }

  static Map<String, Object> request(String workload, Operation operation) {
    return rpc(workload, operation).request(operation);
  }

  private static Rpc rpc(String workload, Operation operation) {
    return WORKLOADS.get(workload).get(operation.f());
  }

  static Completion completion(String workload, Operation operation, Map<String, Object> reply)
      throws ProtocolException {
    if ("error".equals(reply.get("type"))) {
      return refused(operation, reply);
    }
    return Completion.ok(rpc(workload, operation).result(operation, reply));
  }

  private static Completion refused(Operation operation, Map<String, Object> reply)
      throws ProtocolException {
    if (!(reply.get("code") instanceof Long code)) {
      throw new ProtocolException("an error needs the field 'code', an integer");
    }
    if (operation.f().equals(READ) && code == KEY_DOES_NOT_EXIST && operation.key() != null) {
      return Completion.ok(null);
    }
    String error = "error " + code + (reply.get("text") == null ? "" : ": " + reply.get("text"));
    return READS.contains(operation.f()) || DEFINITE.contains(code)
        ? Completion.fail(operation.value(), error)
        : Completion.info(operation.value(), error);
  }
}
