package dev.ordeal.harness.target;

import dev.ordeal.history.Call;
import dev.ordeal.history.JsonValue;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.RefusedException;
import java.util.List;
import java.util.concurrent.Callable;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * A client of a store that holds a text under each key. It stores each value as JSON, so that any
 * workload can run on the store. Equal values give equal texts, so the store can compare them.
 *
 * @param <C> the connection, as in {@link BlockingClient}
 */
public abstract class JsonRegisterClient<C extends AutoCloseable> extends BlockingClient<C> {
  /** The key of operations without a key. */
  private static final String SINGLE_KEY = "x";

  private final JsonMapper json =
      JsonMapper.builderWithJackson2Defaults()
          .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
          .build();
  private final StoredText stored = new StoredText();

  /**
   * Returns the text under a key, or null if there is none. A text that is not JSON counts as a
   * wrong value, so throw if the answer is an error.
   *
   * @throws Exception as {@link #execute}
   */
  protected abstract String read(C connection, String key) throws Exception;

  /**
   * Replaces the text under a key.
   *
   * @throws Exception as {@link #execute}
   */
  protected abstract void write(C connection, String key, String text) throws Exception;

  /**
   * Replaces the text under a key if it is the expected one, in a single step.
   *
   * @param expected null if there must be no text under the key
   * @return whether it was the expected one
   * @throws Exception as {@link #execute}
   */
  protected abstract boolean compareAndSet(C connection, String key, String expected, String text)
      throws Exception;

  /**
   * Removes the text under a key, if there is one. Only a target with the function {@code delete}
   * needs it.
   *
   * @throws Exception as {@link #execute}
   */
  protected void deleteKey(C connection, String key) throws Exception {
    throw new RefusedException("unknown function delete");
  }

  /**
   * Returns the text that the client's node has in its own copy, however stale, or null. Only a
   * target with the function {@code read-local} needs it; its trials end with a check that every
   * node still gets writes, and compare the copies.
   *
   * @throws Exception as {@link #execute}
   */
  protected String readLocal(C connection, String key) throws Exception {
    throw new RefusedException("unknown function read-local");
  }

  /**
   * Returns whether the store tells an empty text from none. If so, the empty string is stored
   * without its quotes.
   */
  protected boolean storesEmptyText() {
    return false;
  }

  @Override
  protected Object execute(C connection, Operation operation) throws Exception {
    String key = operation.key() == null ? SINGLE_KEY : operation.key();
    switch (operation.f()) {
      case "read" -> {
        return value(() -> read(connection, key));
      }
      case "read-local" -> {
        return value(() -> readLocal(connection, key));
      }
      case "write" -> write(connection, key, text(operation.value()));
      case "delete" -> deleteKey(connection, key);
      case "cas" -> {
        List<?> pair = (List<?>) operation.value();
        String expected = pair.get(0) == null ? null : text(pair.get(0));
        if (!compareAndSet(connection, key, expected, text(pair.get(1)))) {
          throw new RefusedException(Call.CAS_MISMATCH);
        }
      }
      default -> throw new RefusedException("unknown function " + operation.f());
    }
    return operation.value();
  }

  private Object value(Callable<String> read) throws Exception {
    String text = read.call();
    if (storesEmptyText() && "".equals(text)) {
      return text;
    }
    try {
      return text == null ? null : stored.json(text);
    } catch (DamagedValueException e) {
      // This throws if the text was only cut short by the end of the connection.
      read.call();
      return text;
    }
  }

  /** Returns the same text for equal values. */
  private String text(Object value) throws RefusedException {
    if (value == null) {
      throw new RefusedException(
          "null cannot be stored, because it stands for a key without value");
    }
    return storesEmptyText() && value.equals("")
        ? ""
        : json.writeValueAsString(JsonValue.canonical(value));
  }
}
