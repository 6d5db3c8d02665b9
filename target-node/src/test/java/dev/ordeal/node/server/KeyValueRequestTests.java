package dev.ordeal.node.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.node.paxos.ReadMode;
import dev.ordeal.node.paxos.Request;
import dev.ordeal.node.store.Change;
import dev.ordeal.node.store.Command;
import dev.ordeal.node.store.Op;
import dev.ordeal.node.store.RequestId;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyValueRequestTests {

  private static final Map<String, String> NO_HEADERS = Map.of();

  @Test
  void reads_as_usual_unless_the_query_asks_for_another_way() throws BadRequestException {
    assertThat(parse("GET", "k", "", NO_HEADERS).request())
        .isEqualTo(new Request(Command.of(new Op.Read("k")), ReadMode.INDEX));
    for (ReadMode mode : ReadMode.values()) {
      assertThat(parse("GET", "k?read=" + mode.code(), "", NO_HEADERS).request().readMode())
          .isEqualTo(mode);
    }
    assertThatThrownBy(() -> parse("GET", "k?read=fast", "", NO_HEADERS))
        .hasMessage("query: expected read= and one of index, log, lease, local, found read=fast");
    assertThatThrownBy(() -> parse("GET", "k?log", "", NO_HEADERS))
        .hasMessageEndingWith("found log");
  }

  @Test
  void values_become_canonical() throws BadRequestException {
    assertThat(parse("PUT", "k", " {\"b\":1.0, \"a\":2} ", NO_HEADERS).request().command().op())
        .isEqualTo(new Op.Write("k", "{\"a\":2,\"b\":1}"));
    assertThat(
            parse("POST", "k/cas", "{\"expected\":1.0,\"value\":[ ]}", NO_HEADERS)
                .request()
                .command()
                .op())
        .isEqualTo(new Op.Cas("k", Optional.of("1"), "[]"));
    assertThat(
            parse("POST", "k/cas", "{\"expected\":null,\"value\":1}", NO_HEADERS)
                .request()
                .command()
                .op())
        .isEqualTo(new Op.Cas("k", Optional.empty(), "1"));
  }

  @Test
  void a_change_is_named_by_the_path() throws BadRequestException {
    assertThat(parse("POST", "k/push", "[1.0]", NO_HEADERS).request().command().op())
        .isEqualTo(new Op.Update("k", Change.PUSH, "[1]"));
    assertThat(parse("POST", "add/take", "", NO_HEADERS).request().command().op())
        .isEqualTo(new Op.Update("add", Change.TAKE, Change.NO_ARGUMENT));
  }

  @Test
  void a_transaction_is_a_list_of_steps() throws BadRequestException {
    assertThat(
            transaction(
                """
                [{"op":"read","key":"{a}x"}, {"op":"write","key":"{a}x","value":1.0},
                 {"op":"check","key":"{a}y","version":7}, {"op":"add","key":"{a}x","value":-1},
                 {"op":"cas","key":"{a}y","version":7,"value":[]}, {"op":"take","key":"{a}z"},
                 {"op":"cas","key":"{a}y","expected":null,"value":2}, {"op":"delete","key":"{a}x"}]
                """))
        .isEqualTo(
            new Op.Transaction(
                List.of(
                    new Op.Read("{a}x"),
                    new Op.Write("{a}x", "1"),
                    new Op.CasVersion("{a}y", 7, Optional.empty()),
                    new Op.Update("{a}x", Change.ADD, "-1"),
                    new Op.CasVersion("{a}y", 7, Optional.of("[]")),
                    new Op.Update("{a}z", Change.TAKE, Change.NO_ARGUMENT),
                    new Op.Cas("{a}y", Optional.empty(), "2"),
                    new Op.Delete("{a}x"))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "[]                                      | body: expected a list of 1 to 100 steps",
        "{}                                      | body: expected a list of 1 to 100 steps",
        "[1]                                     | step 0: expected {\"op\":...,\"key\":...}",
        "[{'op':'read','key':''}]                | step 0: key: expected 1 to 512 bytes",
        "[{'op':'read','key':'k','value':1}]     | step 0: read has no value",
        "[{'op':'read','key':'k','version':1}]   | step 0: read has no field version",
        "[{'op':'write','key':'k'}]              | step 0: expected a value",
        "[{'op':'write','key':'k','value':null}] | step 0: null stands for absence",
        "[{'op':'check','key':'k'}]              | step 0: expected a version",
        "[{'op':'cas','key':'k','value':1}]      | step 0: expected {\"expected\":...",
        "[{'op':'add','key':'k','value':'x'}]    | step 0: expected a whole number",
        "[{'op':'grow','key':'k'}]               | one of read, write, delete, check, cas, add,",
      })
  void a_malformed_step_is_refused_with_the_reason(String body, String message) {
    assertThatThrownBy(() -> transaction(body.replace('\'', '"')))
        .isInstanceOf(BadRequestException.class)
        .hasMessageContaining(message);
  }

  private static Op transaction(String body) throws BadRequestException {
    HttpCall http =
        new HttpCall("POST", URI.create("/v1/transactions"), NO_HEADERS::get, body.getBytes(UTF_8));
    return KeyValueRequest.parse(http, ReadMode.INDEX).request().command().op();
  }

  @Test
  void headers_set_the_request_id_and_the_timeout() throws BadRequestException {
    Map<String, String> headers =
        Map.of("Ordeal-Client", "c7", "Ordeal-Request", "12", "Ordeal-Deadline-Millis", "150");

    KeyValueRequest request = parse("DELETE", "k", "", headers);

    assertThat(request.request().command())
        .isEqualTo(Command.of(new RequestId("c7", 12), new Op.Delete("k")));
    assertThat(request.timeoutMillis()).contains(150);
    assertThat(parse("GET", "k", "", headers).request().command().id()).isEmpty();
  }

  @Test
  void keys_are_decoded_as_path_segments() throws BadRequestException {
    assertThat(parse("GET", "a%2Fb+c%20%C3%A4", "", NO_HEADERS).request().command().op().key())
        .isEqualTo("a/b+c ä");
    assertThat(parse("GET", "cas", "", NO_HEADERS).request().command().op().key()).isEqualTo("cas");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "GET    |          |                             | key: expected one path segment",
        "GET    | a/b      |                             | key: expected one path segment",
        "GET    | %FF      |                             | key: expected UTF-8",
        "GET    | k?read=x |                             | expected read= and one of index, log",
        "PUT    | k        |                             | body: expected a JSON value",
        "PUT    | k        | null                        | use DELETE",
        "PUT    | k        | {\"a\":1,\"a\":1}           | body: not JSON",
        "PUT    | k        | 100e2147483647              | body: number out of range",
        "PUT    | k        | 10e2147483647               | body: number out of range",
        "POST   | k        | 1                           | expected GET, PUT or DELETE",
        "PATCH  | k        | 1                           | expected GET, PUT or DELETE",
        "POST   | k/grow   | 1                           | one of cas, add, append, push, insert",
        "POST   | k/b/add  | 1                           | one of cas, add, append, push, insert",
        "POST   | k/add    | 1.5                         | body: expected a whole number",
        "POST   | k/append | 1                           | body: expected a text",
        "POST   | k/push   | null                        | body: expected a value",
        "POST   | k/take   | 1                           | body: expected nothing",
        "POST   | k/cas    | {\"value\":1}               | expected {\"expected\":...",
        "POST   | k/cas    | {\"version\":-1,\"value\":1} | body: expected a version",
        "POST   | k/cas    | {\"version\":1.5,\"value\":1} | body: expected a version",
        "POST   | k/cas    | {\"version\":1,\"value\":null} | value: null stands for absence",
        "POST   | k/cas    | {\"expected\":1,\"value\":null} | value: null stands for absence",
      })
  void malformed_requests_are_refused_with_the_reason(
      String method, String path, String body, String message) {
    assertThatThrownBy(
            () -> parse(method, path == null ? "" : path, body == null ? "" : body, NO_HEADERS))
        .isInstanceOf(BadRequestException.class)
        .hasMessageContaining(message);
  }

  @Test
  void a_session_names_its_requests_and_no_other_client_can() throws BadRequestException {
    Map<String, String> headers = Map.of("Ordeal-Session", "31", "Ordeal-Request", "4");

    assertThat(parse("DELETE", "k", "", headers).request().command().id())
        .contains(RequestId.ofSession(31, 4));

    Map<String, String> named = Map.of("Ordeal-Client", "#31", "Ordeal-Request", "4");
    assertThat(parse("DELETE", "k", "", named).request().command().id())
        .contains(new RequestId("##31", 4));
    assertThatThrownBy(
            () -> parse("DELETE", "k", "", Map.of("Ordeal-Session", "0", "Ordeal-Request", "4")))
        .hasMessageStartingWith("Ordeal-Session: expected a whole number from 1 to");
    assertThatThrownBy(
            () -> parse("DELETE", "k", "", Map.of("Ordeal-Session", "1", "Ordeal-Client", "c")))
        .hasMessageEndingWith("expected only one of them");
  }

  @Test
  void headers_that_make_no_sense_are_refused() {
    assertThatThrownBy(() -> parse("PUT", "k", "1", Map.of("Ordeal-Client", "c")))
        .hasMessageContaining("expected both or neither");
    assertThatThrownBy(
            () -> parse("PUT", "k", "1", Map.of("Ordeal-Client", "c", "Ordeal-Request", "-1")))
        .hasMessageContaining("Ordeal-Request: expected a whole number");
    assertThatThrownBy(() -> parse("GET", "k", "", Map.of("Ordeal-Deadline-Millis", "0")))
        .hasMessageContaining("Ordeal-Deadline-Millis: expected a whole number from 1 to 600000");
  }

  private static KeyValueRequest parse(
      String method, String path, String body, Map<String, String> headers)
      throws BadRequestException {
    return KeyValueRequest.parse(
        new HttpCall(method, URI.create("/v1/kv/" + path), headers::get, body.getBytes(UTF_8)),
        ReadMode.INDEX);
  }
}
