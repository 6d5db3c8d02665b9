package dev.ordeal.junit.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RequestTextTests {
  private static final String POSTGRES = "\0\0\0\27\0\3\0\0user\0postgres\0\0";
  private static final String MYSQL = "\40\0\0\1" + "\0".repeat(32);

  private static Optional<String> last(String... requests) {
    return RequestText.ofLast(
        Stream.of(requests).map(each -> each.getBytes(StandardCharsets.ISO_8859_1)).toList());
  }

  private static String message(char type, String body) {
    return type + "\0\0\0" + (char) (body.length() + 4) + body;
  }

  @Test
  void finds_a_statement_that_was_prepared_earlier() {
    assertThat(
            last(
                POSTGRES,
                message('P', "S_1\0update a set b = $1\0\0\0"),
                message('Q', "BEGIN\0") + message('B', "\0S_1\0\0\0hidden")))
        .contains("BEGIN; update a set b = $1");
  }

  @Test
  void leaves_out_the_texts_of_sql() {
    assertThat(
            last(
                POSTGRES,
                message('Q', "select /* it's */ 'hidden', $x$hid'den$x$, \"b\", 'cut sho")))
        .contains("select ?, ?, \"b\", ?");
    assertThat(last(POSTGRES, message('Q', "select 'a\\', 'hidden'\0"))).contains("select ?");
    assertThat(last(MYSQL, "\40\0\0\0\3select \"hidden\", 'a\\'hidden'")).contains("select ?, ?");
  }

  @Test
  void says_nothing_of_a_login_or_an_unknown_protocol() {
    assertThat(last(POSTGRES, message('p', "hidden\0"))).isEmpty();
    assertThat(last(MYSQL, "\7\0\0\3\3hidden")).isEmpty();
    assertThat(last("hidden\n")).isEmpty();
    assertThat(last()).isEmpty();
  }

  @Test
  void names_the_commands_of_redis_with_their_keys_only() {
    assertThat(
            last(
                "*2\r\n$4\r\nauth\r\n$6\r\nhidden\r\n*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$6\r\nhidden\r\n"))
        .contains("auth; SET k");
  }

  @Test
  void names_the_requests_of_http_and_kafka() {
    assertThat(last("POST /pay?key=hidden HTTP/1.1\r\n")).contains("POST /pay");
    assertThat(last("\0\0\0\40\0\22\0\3", "\0\0\0\40\0\10\0\3")).contains("Kafka's OffsetCommit");
  }
}
