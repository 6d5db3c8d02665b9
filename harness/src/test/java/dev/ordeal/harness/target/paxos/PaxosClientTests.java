package dev.ordeal.harness.target.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Await;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The completion of an operation for each possible reaction of a node. */
class PaxosClientTests {
  private static final Operation READ = new Operation("read", "k", null);
  private static final Operation WRITE = new Operation("write", "k", 3);
  private static final Operation CAS = new Operation("cas", "k", Arrays.asList(null, 4));
  private static final Operation DELETE = new Operation("delete", "a b/ü", null);

  private final ScriptedNode node;
  private final Client client;

  PaxosClientTests() throws Exception {
    node = new ScriptedNode();
    client = new PaxosTarget().client(7, view());
  }

  private ClientView view() {
    return new ClientView("n1", "register", Map.of("n1", Map.of("client", node.address())));
  }

  @BeforeEach
  void nothingReceived() {
    assertThat(node.received()).isEmpty();
  }

  @AfterEach
  void close() throws Exception {
    client.close();
    node.close();
  }

  private Completion invoke(Operation operation) throws Exception {
    return Await.result(client.invoke(operation));
  }

  @Test
  void ok_is_ok_and_requests_are_as_the_node_wants_them() throws Exception {
    node.answerWith(200, "{\"outcome\":\"ok\"}");

    assertThat(invoke(WRITE)).isEqualTo(Completion.ok(3L));
    assertThat(invoke(CAS)).isEqualTo(Completion.ok(Arrays.asList(null, 4L)));
    assertThat(invoke(DELETE)).isEqualTo(Completion.ok(null));
    assertThat(node.received())
        .containsExactly(
            new ScriptedNode.Received("PUT /v1/kv/k HTTP/1.1", "3"),
            new ScriptedNode.Received(
                "POST /v1/kv/k/cas HTTP/1.1", "{\"expected\":null,\"value\":4}"),
            new ScriptedNode.Received("DELETE /v1/kv/a%20b%2F%C3%BC HTTP/1.1", ""));
  }

  @Test
  void read_brings_the_value_and_an_absent_key_is_null() throws Exception {
    node.answerWith(200, "{\"outcome\":\"ok\",\"value\":[1,{\"a\":2.5}]}");
    assertThat(invoke(READ)).isEqualTo(Completion.ok(List.of(1L, Map.of("a", 2.5))));

    node.answerWith(404, "{\"outcome\":\"ok\",\"value\":null}");
    assertThat(invoke(READ)).isEqualTo(Completion.ok(null));
  }

  @Test
  void changes_of_objects_are_sent_as_such() throws Exception {
    node.answerWith(200, "{\"outcome\":\"ok\",\"value\":9}");

    assertThat(invoke(new Operation("dec", "k", 3))).isEqualTo(Completion.ok(3L));
    assertThat(invoke(new Operation("add", "k", 3))).isEqualTo(Completion.ok(3L));
    assertThat(invoke(new Operation("append", "k", "a "))).isEqualTo(Completion.ok("a "));
    assertThat(invoke(new Operation("dequeue", "k", null))).isEqualTo(Completion.ok(9L));
    assertThat(invoke(new Operation("acquire", "k", null))).isEqualTo(Completion.ok(9L));
    assertThat(node.received())
        .containsExactly(
            new ScriptedNode.Received("POST /v1/kv/k/add HTTP/1.1", "-3"),
            new ScriptedNode.Received("POST /v1/kv/k/insert HTTP/1.1", "3"),
            new ScriptedNode.Received("POST /v1/kv/k/append HTTP/1.1", "\"a \""),
            new ScriptedNode.Received("POST /v1/kv/k/take HTTP/1.1", ""),
            new ScriptedNode.Received("POST /v1/kv/k/acquire HTTP/1.1", ""));
  }

  @Test
  void transactions_use_keys_of_one_tag_and_report_versions() throws Exception {
    node.answerWith(
        200,
        "{\"outcome\":\"ok\",\"slot\":9,\"results\":"
            + "[{\"value\":5,\"version\":7},{},{\"value\":6,\"version\":9},{},"
            + "{\"value\":[1],\"version\":9},{\"value\":null,\"version\":0}]}");

    Completion done =
        invoke(
            new Operation(
                "txn",
                "k",
                List.of(
                    Arrays.asList("r", "x", null),
                    List.of("w", "x", 6L),
                    Arrays.asList("r", "x", null),
                    List.of("append", "y", 1L),
                    Arrays.asList("r", "y", null),
                    Arrays.asList("r", "z", null))));

    assertThat(done)
        .isEqualTo(
            Completion.ok(
                List.of(
                    List.of("r", "x", 5L, 7L),
                    List.of("w", "x", 6L, 9L),
                    List.of("r", "x", 6L),
                    List.of("append", "y", 1L),
                    List.of("r", "y", List.of(1L)),
                    Arrays.asList("r", "z", null))));
    assertThat(node.received())
        .singleElement()
        .asString()
        .contains("POST /v1/transactions")
        .contains(
            "{\"op\":\"read\",\"key\":\"{k}x\"},{\"op\":\"write\",\"key\":\"{k}x\",\"value\":6}")
        .contains("{\"op\":\"push\",\"key\":\"{k}y\",\"value\":1}");
  }

  @Test
  void a_transfer_fails_if_an_account_has_changed_in_between() throws Exception {
    try (Client bank = new PaxosTarget().executing("bank", client)) {
      node.answerWith(
          200,
          "{\"outcome\":\"ok\",\"slot\":9,\"results\":"
              + "[{\"value\":5,\"version\":7},{\"value\":null,\"version\":0}]}");
      Completion refused =
          Await.result(bank.invoke(new Operation("transfer", "k", List.of("a", "b", 6L))));
      assertThat(refused.error()).isEqualTo("refused: insufficient funds: 5");

      node.answerWith(
          409,
          "{\"outcome\":\"fail\",\"reason\":\"cas-mismatch\",\"actual\":{\"found\":8,\"step\":0}}");
      Completion failed =
          Await.result(
              client.invoke(new Operation("txn", "k", List.of(List.of("w", "a", 1L, 7L)))));
      assertThat(failed.type()).isEqualTo(EventType.FAIL);
      assertThat(node.received().get(1))
          .asString()
          .contains("[{\"op\":\"cas\",\"key\":\"{k}a\",\"value\":1,\"version\":7}]");
    }
  }

  @Test
  void the_outcome_decides_and_not_the_status() throws Exception {
    node.answerWith(409, "{\"outcome\":\"fail\",\"reason\":\"cas-mismatch\",\"actual\":3}");
    assertThat(invoke(CAS))
        .isEqualTo(Completion.fail(Arrays.asList(null, 4L), "cas-mismatch: actual 3"));

    node.answerWith(200, "{\"outcome\":\"unknown\",\"reason\":\"timeout\"}");
    assertThat(invoke(WRITE)).isEqualTo(Completion.info(3L, "timeout"));

    node.answerWith(504, "{\"outcome\":\"ok\"}");
    assertThat(invoke(WRITE)).isEqualTo(Completion.ok(3L));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "null",
        "[]",
        "{}",
        "not json",
        "{\"outcome\":\"ok\"} trailing",
        "{\"outcome\":\"fine\"}",
        "{\"outcome\":\"ok\""
      })
  void a_malformed_answer_is_indeterminate(String body) throws Exception {
    node.answerWith(200, body);

    assertThat(invoke(WRITE).type()).isEqualTo(EventType.INFO);
  }

  @Test
  void read_without_a_value_is_indeterminate_and_a_value_may_be_of_any_size() throws Exception {
    node.answerWith(200, "{\"outcome\":\"ok\"}");
    assertThat(invoke(READ).type()).isEqualTo(EventType.INFO);
    node.answerWith(200, "{\"outcome\":\"ok\",\"value\":123456789012345678901234567890}");
    assertThat(invoke(READ))
        .isEqualTo(Completion.ok(new BigInteger("123456789012345678901234567890")));
  }

  @Test
  void broken_connection_is_indeterminate_and_nothing_is_sent_again() throws Exception {
    for (Operation operation : List.of(WRITE, CAS, DELETE)) {
      // The first request uses a new connection, the second one an old connection.
      node.answer = "";
      assertBroken(operation);
      node.answerWith(200, "{\"outcome\":\"ok\"}");
      assertThat(invoke(operation).type()).isEqualTo(EventType.OK);
      node.answer = "";
      assertBroken(operation);
      node.answer = "HTTP/1.1 200 OK\r\nContent-Length: 20\r\n\r\n{\"outcome\":";
    }
    assertThat(node.received()).hasSize(9);
  }

  private void assertBroken(Operation operation) throws Exception {
    int before = node.received().size();
    Completion completion = invoke(operation);
    assertThat(completion.type()).isEqualTo(EventType.INFO);
    assertThat(completion.value()).isEqualTo(operation.value());
    assertThat(completion.error()).startsWith("connection broken");
    assertThat(node.received()).hasSize(before + 1);
  }

  @Test
  void a_timeout_is_indeterminate() throws Exception {
    node.answer = null;

    assertThat(invoke(WRITE)).isEqualTo(Completion.info(3L, "timed out"));
    assertThat(node.received()).hasSize(1);
  }

  @Test
  void a_refused_connection_is_a_failure() throws Exception {
    node.close();

    assertThat(invoke(WRITE)).isEqualTo(Completion.fail(3L, "connection refused"));
  }

  @Test
  void unsupported_operations_are_not_sent() throws Exception {
    assertThat(invoke(new Operation("generate", "k", 1)).error())
        .isEqualTo("not sent: target paxos has no function generate");
    assertThat(invoke(new Operation("inc", "k", "1")).error())
        .isEqualTo("not sent: inc carries a whole number, not 1");
    assertThat(invoke(new Operation("cas", "k", 1)).type()).isEqualTo(EventType.FAIL);
    assertThat(node.received()).isEmpty();
  }

  @Test
  void ready_and_leaders_are_read_and_malformed_answers_mean_no() throws Exception {
    PaxosTarget target = new PaxosTarget();
    node.answerWith(200, "{\"status\":\"ok\",\"ready\":true,\"leaders\":{\"p0\":\"n2\"}}");
    assertThat(Await.result(target.ready(view()))).isTrue();
    assertThat(Await.result(target.leaders(view()))).isEqualTo(Map.of("p0", "n2"));

    for (String odd : List.of("{\"ready\":false}", "[]", "")) {
      node.answerWith(503, odd);
      assertThat(Await.result(target.ready(view()))).isFalse();
      assertThat(Await.result(target.leaders(view()))).isEmpty();
    }
    node.answerWith(503, "nonsense");
    assertThat(target.ready(view()).toCompletableFuture()).failsWithin(Duration.ofSeconds(5));
  }
}
