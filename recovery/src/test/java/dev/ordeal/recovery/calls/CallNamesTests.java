package dev.ordeal.recovery.calls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.report.secret.Secrets;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CallNamesTests {
  private final CallNames names = new CallNames();

  private String name(String bytes) {
    return names.of(MadeUpCalls.bytes(bytes));
  }

  @Test
  void a_call_is_named_by_its_verb_and_its_table() {
    assertThat(name("Q\0\0\0\13commit\0")).isEqualTo("COMMIT");
    assertThat(name("Q\0\0\0Ainsert into notes values ('a')\0")).isEqualTo("INSERT notes");
    assertThat(name("P\0\0\0'S_1\0SELECT a, b FROM \"public\".\"_User\" WHERE"))
        .isEqualTo("SELECT _User");
    assertThat(name("-\0\0\0\3UPDATE /* Page::save */ `page` SET a=1")).isEqualTo("UPDATE page");
    assertThat(name("*3\r\n$7\r\nhincrby\r\n$6\r\nvisits\r\n")).isEqualTo("HINCRBY");
    assertThat(name("\27\3\3\0\40 get from")).isEmpty();
  }

  @Test
  void a_query_that_does_nothing_is_a_probe() {
    assertThat(
            List.of(
                "Q\0\0\0\5\0",
                "Q\0\0\0\6;\0",
                "Q\0\0\0\14-- ping\0",
                "Q\0\0\0\15SELECT 1\0",
                "\1\0\0\0\16",
                "\24\0\0\0\3/* ping */ SELECT 1"))
        .map(this::name)
        .containsOnly(CallNames.PROBE);
    assertThat(name("Q\0\0\0\30select 1 from notes\0")).isEqualTo("SELECT notes");
  }

  @Test
  void a_probe_is_no_call_and_moves_no_other() {
    List<RecordedRun> runs =
        Stream.of(
                List.of("Q\0\0\0\5\0", "insert into notes"),
                List.of("insert into notes"),
                List.of("Q\0\0\0\5\0", "insert into notes"))
            .map(calls ->
                new MadeUpCalls(new RecordedRun(names, Optional.empty(), () -> 0))
                    .exchange("POST /notes", 201, "", calls.toArray(String[]::new))
                    .run())
            .toList();

    for (RecordedRun earlier : runs) {
      assertThat(CallMap.of(earlier, runs.getLast()).entries())
          .map(each -> each.call().name() + " " + each.position())
          .containsExactly("INSERT notes 1");
    }
  }

  @Test
  void a_path_keeps_only_the_plain_parts_that_the_first_run_had() {
    Secrets.remember("opensesame");
    name("GET /api/v1/notes/apple/opensesame/xWMyZaYEGZ/17 HTTP/1.1");
    names.endLearning();

    assertThat(name("GET /api/v1/notes/pear/opensesame/xWMyZaYEGZ/17?a=b HTTP/1.1"))
        .isEqualTo("GET /api/v1/notes/*/*/*/*");
  }

  @Test
  void no_value_becomes_part_of_a_name() {
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 200; i++) {
      String value =
          random.ints(12, 'a', 'z' + 1).mapToObj(Character::toString).collect(Collectors.joining());
      for (String call :
          List.of(
              "*2\r\n$4\r\nAUTH\r\n$12\r\n%s\r\n",
              "p\0\0\0\21%s\0",
              "Q\0\0\0\40select 'from %s'\0",
              "Q\0\0\0\40insert into notes values ('%s')\0",
              "set %s 0 0 1\r\n",
              "POST /notes?key=%1$s HTTP/1.1\r\nX-Key: %1$s\r\n\r\n%1$s",
              "GET http://user:%s@store/notes HTTP/1.1\r\n")) {
        assertThat(name(call.formatted(value))).doesNotContainIgnoringCase(value);
      }
    }
  }

  @Test
  void a_grpc_call_is_named_by_its_method_and_any_other_path_of_http_2_is_not() {
    assertThat(name("HTTP/2 /shop.v1.Orders/PlaceOrder")).isEqualTo("gRPC Orders/PlaceOrder");
    assertThat(CallNames.Kind.of("gRPC Orders/PlaceOrder")).isEqualTo(CallNames.Kind.WRITE);
    assertThat(CallNames.Kind.of("gRPC Orders/GetOrder")).isEqualTo(CallNames.Kind.OTHER);
    assertThat(name("HTTP/2 /orders/17?get=secret")).isEmpty();
  }

  @Test
  void a_word_in_the_body_of_a_grpc_call_is_no_verb() {
    String data = "\0\0\14\0\1\0\0\0\3\0\0\0\0\7\12\5hello";

    assertThat(name(data)).isEmpty();
    assertThat(name("\0\0\2\1\4\0\0\0\3\203\206" + data)).isEmpty();
    assertThat(name("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + data)).isEmpty();
    assertThat(name("\0\1\0\0\3SELECT a FROM notes")).as("MySQL").isEqualTo("SELECT notes");
  }
}
