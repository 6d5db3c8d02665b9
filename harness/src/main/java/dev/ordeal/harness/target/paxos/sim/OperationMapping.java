package dev.ordeal.harness.target.paxos.sim;

import dev.ordeal.history.JsonValue;
import dev.ordeal.history.Operation;
import dev.ordeal.node.json.CanonicalJson;
import dev.ordeal.node.json.JsonException;
import dev.ordeal.node.json.JsonReader;
import dev.ordeal.node.paxos.ReadMode;
import dev.ordeal.node.paxos.Request;
import dev.ordeal.node.store.Change;
import dev.ordeal.node.store.Command;
import dev.ordeal.node.store.Op;
import dev.ordeal.node.store.Outcome;
import dev.ordeal.node.store.RequestId;
import dev.ordeal.node.wire.StringInterner;
import dev.ordeal.workload.Completion;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Converts operations to requests, and outcomes to completions. It gives the same results as the
 * node's HTTP interface together with its client.
 */
final class OperationMapping {
  private static final JsonMapper JSON = JsonMapper.builderWithJackson2Defaults().build();

  /** The key of operations without a key. */
  static final String SINGLE_KEY = "x";

  /** A number with this many digits always fits a long. */
  private static final int DIGITS_MAX = 18;

  private OperationMapping() {}

  /**
   * Returns the request for a client's operation.
   *
   * @param reads how a read is served
   * @param interner interns the names of clients and keys
   * @throws IllegalArgumentException if the store does not support the operation
   */
  static Request request(
      int process, long number, Operation operation, ReadMode reads, StringInterner interner) {
    Op op = op(operation, interner);
    return new Request(
        op.isRead()
            ? Command.of(op)
            : Command.of(new RequestId(interner.of("process-" + process), number), op),
        reads);
  }

  private static Op op(Operation operation, StringInterner interner) {
    if (TransactionMapping.isTransaction(operation)) {
      return TransactionMapping.op(operation);
    }
    String key = interner.of(operation.key() == null ? SINGLE_KEY : operation.key());
    Object value = operation.value();
    return switch (operation.f()) {
      case "read", "get" -> new Op.Read(key);
      case "write" -> new Op.Write(key, text(value));
      case "delete" -> new Op.Delete(key);
      case "cas" -> {
        if (value instanceof List<?> pair && pair.size() == 2) {
          Optional<String> expected =
              pair.get(0) == null ? Optional.empty() : Optional.of(text(pair.get(0)));
          yield new Op.Cas(key, expected, text(pair.get(1)));
        }
        throw new IllegalArgumentException("a cas carries [expected, new], not " + value);
      }
      default -> {
        NodeChange change = NodeChange.of(operation);
        yield new Op.Update(
            key,
            change.change(),
            change.argument() == null ? Change.NO_ARGUMENT : text(change.argument()));
      }
    };
  }

  /** Returns a value as canonical JSON. */
  static String text(Object value) {
    if (value == null) {
      throw new IllegalArgumentException("null stands for absence and cannot be stored");
    }
    if (value instanceof Long || value instanceof Integer) {
      return value.toString();
    }
    try {
      return CanonicalJson.write(JsonReader.read(JSON.writeValueAsBytes(value)));
    } catch (JacksonException | JsonException e) {
      throw new IllegalArgumentException(value + " cannot be stored: " + e.getMessage(), e);
    }
  }

  /** Returns the completion of an operation. */
  static Completion completion(Operation operation, Outcome outcome) {
    Object value = operation.value();
    return switch (outcome.kind()) {
      case OK -> {
        Optional<String> read = ((Outcome.Ok) outcome).value();
        if (TransactionMapping.isTransaction(operation)) {
          long slot = ((Outcome.Ok) outcome).slot();
          yield Completion.ok(TransactionMapping.completed(operation, value(read), slot));
        }
        yield Completion.ok(NodeChange.returnsAnswer(operation) ? value(read) : value);
      }
      case FAIL -> {
        Outcome.Fail fail = (Outcome.Fail) outcome;
        String reason = fail.reason().code();
        yield Completion.fail(
            value,
            fail.reason() == Outcome.FailReason.CAS_MISMATCH
                ? reason + ": actual " + fail.actual().orElse("null")
                : reason);
      }
      case UNKNOWN -> Completion.info(value, ((Outcome.Unknown) outcome).reason().code());
    };
  }

  /** Returns a value that the store returned. */
  static Object value(Optional<String> text) {
    if (text.isEmpty()) {
      return null;
    }
    if (isPlainNumber(text.get())) {
      return Long.valueOf(text.get());
    }
    try {
      return JsonValue.canonical(JSON.readValue(text.get(), Object.class));
    } catch (JacksonException e) {
      throw new IllegalStateException("the store returned invalid JSON: " + text.get(), e);
    }
  }

  /** Whether the text is a positive whole number that fits a long, like most values. */
  private static boolean isPlainNumber(String json) {
    if (json.isEmpty() || json.length() > DIGITS_MAX || json.charAt(0) == '0') {
      return false;
    }
    for (int i = 0; i < json.length(); i++) {
      if (json.charAt(i) < '0' || json.charAt(i) > '9') {
        return false;
      }
    }
    return true;
  }
}
