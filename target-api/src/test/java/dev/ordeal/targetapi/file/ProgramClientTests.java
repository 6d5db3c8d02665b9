package dev.ordeal.targetapi.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.RefusedLogin;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the answers of a client program mean. */
class ProgramClientTests {
  private static final ClientView VIEW = new ClientView("n1", "register", Map.of("n1", Map.of()));

  private static Client answering(String line) {
    return new ProgramClient(
        () -> new ProcessBuilder("sh", "-c", "while read -r request; do echo \"$0\"; done", line),
        new IdlePrograms(),
        VIEW);
  }

  private static Completion invoke(Client client, String f) {
    return client.invoke(new Operation(f, "k", 1)).toCompletableFuture().join();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          write | {"id": 1, "type": "ok"}             | OK   | 1
          read  | {"id": 1, "type": "ok", "value": 5} | OK   | 5
          read  | {"id": 1, "type": "ok"}             | FAIL | 1
          write | {"id": 1, "type": "fail"}           | FAIL | 1
          cas   | {"id": 1, "type": "mismatch"}       | FAIL | 1
          write | {"id": 1, "type": "info"}           | INFO | 1
          write | {"id": 1, "type": "failed"}         | INFO | 1
          write | {"type": "fail"}                    | INFO | 1
          write | connecting                          | INFO | 1
          """)
  void only_a_clear_answer_counts(String f, String line, EventType outcome, long value) {
    try (Client client = answering(line)) {
      Completion completion = invoke(client, f);

      assertThat(completion.type()).isEqualTo(outcome);
      assertThat(completion.value()).isEqualTo(value);
    }
  }

  @Test
  void an_answer_to_an_earlier_request_is_not_taken() {
    try (Client client = answering("{\"id\": 1, \"type\": \"ok\"}")) {
      assertThat(invoke(client, "write").type()).isEqualTo(EventType.OK);
      assertThat(invoke(client, "write").type()).isEqualTo(EventType.INFO);
    }
  }

  @Test
  void a_program_that_ends_leaves_the_outcome_unknown_and_its_last_words() {
    ProcessBuilder program = new ProcessBuilder("sh", "-c", "read -r line; echo oops >&2; exit 3");
    try (Client client = new ProgramClient(() -> program, new IdlePrograms(), VIEW)) {
      assertThat(invoke(client, "write"))
          .isEqualTo(Completion.info(1L, "the program ended with exit code 3: oops"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "Authentication failed., true",
    "Bad credentials, true",
    "login refused, true",
    "the database system is starting up, false",
    "Connection refused, false"
  })
  void a_refused_login_is_told_from_other_errors(String error, boolean refused) {
    try (Client client =
        answering("{\"id\": 1, \"type\": \"fail\", \"error\": \"" + error + "\"}")) {
      assertThat(RefusedLogin.isIn(invoke(client, "read").error())).isEqualTo(refused);
    }
  }

  /** Has clients send one operation each, and returns how many programs they have started. */
  private static int starts(int clients, String f, String type) throws Exception {
    ProcessBuilder program =
        new ProcessBuilder(
            "sh",
            "-c",
            "while read -r _; do echo \"{\\\"id\\\": $((n += 1)), \\\"type\\\": \\\"$0\\\"}\"; done",
            type);
    AtomicInteger starts = new AtomicInteger();
    IdlePrograms idle = new IdlePrograms();
    idle.open();
    ProgramClient client =
        new ProgramClient(
            () -> {
              starts.incrementAndGet();
              return program;
            },
            idle,
            VIEW);
    try (client) {
      for (int i = 0; i < clients; i++) {
        try (ProgramClient.Lease lease = client.connect()) {
          client.execute(lease, new Operation(f, "k", 1));
        } catch (IOException unknown) {
          assertThat(unknown).hasMessage("the program gave no error");
        }
      }
    } finally {
      idle.close();
    }
    return starts.get();
  }

  @Test
  void a_program_serves_later_clients_unless_it_may_hold_a_lock_or_a_broken_connection()
      throws Exception {
    assertThat(starts(5, "write", "ok")).isOne();
    assertThat(starts(5, "release", "ok")).isEqualTo(5);
    assertThat(starts(2, "write", "info")).isEqualTo(2);
    assertThat(starts(60, "write", "info")).isEqualTo(6);
  }
}
