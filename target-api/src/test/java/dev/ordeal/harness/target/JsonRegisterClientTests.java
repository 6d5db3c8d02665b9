package dev.ordeal.harness.target;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import java.io.IOException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** How JSON values are stored as texts. */
class JsonRegisterClientTests {
  private static final String CUT_SHORT = "\"cut sh";

  private final Map<String, String> store = new ConcurrentHashMap<>();
  private final Client client = new StoreClient(store);

  /** A client of a map in this process. */
  private static final class StoreClient extends JsonRegisterClient<AutoCloseable> {
    private final Map<String, String> store;
    private boolean isClosed;

    private StoreClient(Map<String, String> store) {
      this.store = store;
    }

    @Override
    protected AutoCloseable connect() {
      return () -> {};
    }

    @Override
    protected String read(AutoCloseable connection, String key) throws IOException {
      if (isClosed) {
        throw new IOException("closed");
      }
      isClosed = CUT_SHORT.equals(store.get(key));
      return store.get(key);
    }

    @Override
    protected void write(AutoCloseable connection, String key, String text) {
      store.put(key, text);
    }

    @Override
    protected boolean compareAndSet(
        AutoCloseable connection, String key, String expected, String text) {
      boolean same = Objects.equals(store.get(key), expected);
      if (same) {
        store.put(key, text);
      }
      return same;
    }
  }

  private Completion invoke(String f, Object value) throws Exception {
    return client
        .invoke(new Operation(f, "k", value))
        .toCompletableFuture()
        .get(1, TimeUnit.MINUTES);
  }

  private static Map<String, Object> map(String first, String second) {
    Map<String, Object> map = new LinkedHashMap<>();
    map.put(first, 1L);
    map.put(second, 1L);
    return map;
  }

  @Test
  void a_value_comes_back_as_it_was_written() throws Exception {
    assertThat(invoke("read", null)).isEqualTo(Completion.ok(null));
    for (Object value : List.of(7L, "seven", List.of(1L, "a"), map("a", "b"))) {
      assertThat(invoke("write", value)).isEqualTo(Completion.ok(value));
      assertThat(invoke("read", null)).isEqualTo(Completion.ok(value));
    }
  }

  @Test
  void a_cas_compares_values_and_not_the_order_of_their_entries() throws Exception {
    Object first = Arrays.asList(null, map("a", "b"));
    assertThat(invoke("cas", first)).isEqualTo(Completion.ok(first));
    assertThat(invoke("cas", first)).isEqualTo(Completion.fail(first, "cas-mismatch"));

    assertThat(invoke("cas", List.of(map("b", "a"), 2L)).type()).isEqualTo(EventType.OK);
    assertThat(invoke("read", null)).isEqualTo(Completion.ok(2L));
  }

  @Test
  void null_is_refused_because_it_stands_for_no_value() throws Exception {
    invoke("write", 7L);

    assertThat(invoke("write", null).type()).isEqualTo(EventType.FAIL);
    assertThat(invoke("cas", Arrays.asList(7L, null)).type()).isEqualTo(EventType.FAIL);
    assertThat(invoke("read", null)).isEqualTo(Completion.ok(7L));
  }

  @Test
  void a_damaged_text_is_read_as_it_is() throws Exception {
    for (String damaged : List.of("", "garbage", "[1,", "[1]]", "5\0\0", "1e999")) {
      store.put("k", damaged);
      assertThat(invoke("read", null)).isEqualTo(Completion.ok(damaged));
    }
  }

  @Test
  void a_text_that_a_closed_connection_has_cut_short_is_not_damaged() throws Exception {
    store.put("k", CUT_SHORT);
    assertThat(invoke("read", null)).isEqualTo(Completion.fail(null, "closed"));
  }
}
