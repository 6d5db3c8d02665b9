package dev.ordeal.target.nats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.Call;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.target.MockServer;
import dev.ordeal.workload.Completion;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.Socket;
import java.util.Base64;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A client reports a value, or a mismatch, only if the register surely held it. */
class NatsRegisterClientTests {
  private static final String STORED = "{\"stream\":\"data\",\"seq\":9}";
  private static final String INFO =
      "INFO {\"version\":\"%s\",\"proto\":1,\"headers\":true,\"jetstream\":true,"
          + "\"max_payload\":65536}\r\n";

  /** The fields of the stream's state. */
  private String state = "\"first_seq\":1,\"last_seq\":9";

  private static String error(int code) {
    return "{\"error\":{\"code\":400,\"err_code\":" + code + ",\"description\":\"no\"}}";
  }

  @Test
  void what_a_leader_with_a_quorum_holds_is_a_mismatch() throws Exception {
    assertThat(cas("5", () -> STORED).error()).isEqualTo(Call.CAS_MISMATCH);
  }

  @Test
  void what_a_leader_without_a_quorum_holds_is_no_mismatch() throws Exception {
    assertThat(cas("5", () -> error(10008)).error()).doesNotContain(Call.CAS_MISMATCH);
  }

  @ParameterizedTest
  @ValueSource(ints = {10071, 10164})
  void a_write_of_the_same_value_in_between_is_no_mismatch(int code) throws Exception {
    AtomicInteger attempts = new AtomicInteger();
    Completion once = cas("1", () -> attempts.incrementAndGet() == 1 ? error(code) : STORED);
    Completion always = cas("1", () -> error(code));

    assertThat(once.type()).isEqualTo(EventType.OK);
    assertThat(always.type()).isEqualTo(EventType.FAIL);
    assertThat(always.error()).doesNotContain(Call.CAS_MISMATCH);
  }

  @Test
  void a_new_server_answers_only_what_a_quorum_confirms() throws Exception {
    Iterator<String> held = List.of("1", "2").iterator();
    Iterator<String> answers = List.of(error(10071), STORED).iterator();

    Completion read = invoke(new Operation("read", "k", null), "2.11.0", held::next, answers::next);

    assertThat(read.type()).isEqualTo(EventType.OK);
    assertThat(read.value()).isEqualTo(2L);
  }

  @Test
  void a_deletion_whose_read_is_never_confirmed_has_failed() throws Exception {
    Completion deletion =
        invoke(new Operation("delete", "k", null), "2.11.0", () -> "1", () -> error(10071));

    assertThat(deletion.type()).isEqualTo(EventType.FAIL);
    assertThat(deletion.error()).contains("confirmed none");
  }

  /** The server returns message 3, and the stream has just stored number 9. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 | "first_seq":1,"last_seq":9,"deleted":[2,4] | OK
          1 | "first_seq":1,"last_seq":8                 | FAIL
          1 | "first_seq":1,"last_seq":9,"deleted":[3]   | FAIL
          1 | "first_seq":4,"last_seq":9                 | FAIL
          '' | "last_seq":9                              | OK
          '' | "last_seq":8                              | FAIL
          '' | "last_seq":9,"subjects":{"data.aw":1}     | FAIL
          """)
  @Tag("systems")
  void an_old_server_answers_only_what_an_up_to_date_one_still_stores(
      String held, String state, EventType type) throws Exception {
    this.state = state;

    Completion read = invoke(new Operation("read", "k", null), "2.9.10", () -> held, () -> STORED);

    assertThat(read.type()).as(read.error()).isEqualTo(type);
  }

  @Test
  @Tag("systems")
  void a_deposed_old_leader_causes_no_mismatch_and_no_empty_deletion() throws Exception {
    state = "\"last_seq\":8";

    assertThat(cas("5", () -> STORED).error()).contains("no server that is up to date");
    assertThat(invoke(new Operation("delete", "k", null), "2.9.10", () -> "", () -> STORED).error())
        .contains("no server that is up to date");
  }

  /** Replaces 1 by 2 on a server that holds a text, and gives these answers to messages. */
  private Completion cas(String held, Supplier<String> answers) throws IOException {
    return invoke(new Operation("cas", "k", List.of(1L, 2L)), "2.9.10", () -> held, answers);
  }

  private Completion invoke(
      Operation operation, String version, Supplier<String> held, Supplier<String> answers)
      throws IOException {
    try (MockServer server = new MockServer(socket -> serve(socket, version, held, answers));
        NatsRegisterClient client =
            new NatsRegisterClient(
                new StreamAccess(server.address()), NatsReads.QUORUM, Deletion.MESSAGE)) {
      return client.invoke(operation).toCompletableFuture().join();
    }
  }

  private void serve(Socket socket, String version, Supplier<String> held, Supplier<String> answers)
      throws IOException {
    BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
    OutputStream out = socket.getOutputStream();
    out.write(INFO.formatted(version).getBytes(UTF_8));
    Map<String, String> subscriptions = new HashMap<>();
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      String[] words = line.split(" ", -1);
      if (words[0].equals("PING")) {
        out.write("PONG\r\n".getBytes(UTF_8));
      } else if (words[0].equals("SUB")) {
        subscriptions.put(words[1], words[2]);
      } else if (words[0].endsWith("PUB")) {
        String answer = words[1].startsWith("$JS.") ? api(words[1], held) : answers.get();
        out.write(
            ("MSG "
                    + words[2]
                    + " "
                    + subscriptions.getOrDefault(words[2], "1")
                    + " "
                    + answer.length()
                    + "\r\n"
                    + answer
                    + "\r\n")
                .getBytes(UTF_8));
      }
    }
  }

  private String api(String subject, Supplier<String> held) {
    if (!subject.contains("MSG.GET")) {
      return "{\"config\":{\"name\":\"data\"},\"created\":\"2026-01-01T00:00:00Z\",\"state\":{%s}}"
          .formatted(state);
    }
    String text = held.get();
    return text.isEmpty()
        ? error(10037)
        : "{\"message\":{\"seq\":3,\"data\":\"%s\"}}"
            .formatted(Base64.getEncoder().encodeToString(text.getBytes(UTF_8)));
  }
}
