package dev.ordeal.harness.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.text.Json;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StackTests {
  @Test
  void a_restart_spreads_only_along_dependencies_that_ask_for_it() throws IOException {
    Stack stack =
        Stack.of(
            Json.JSON.readTree(
                """
  {"services": {
    "db": {},
    "web": {"depends_on": {"db": {"restart": true}}},
    "proxy": {"depends_on": {"web": {"restart": true}}},
    "admin": {"depends_on": ["db"]}}}"""));

    assertThat(stack.restartedWith("db")).containsExactly("web", "proxy");
    assertThat(stack.needing("db")).containsOnly("admin", "web", "proxy");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
  80                                | 127.0.0.1::80/tcp | false
  "91-99:80"                        | 127.0.0.1:91-99:80/tcp | false
  "0.0.0.0:81:80"                   | 127.0.0.1:81:80/tcp | true
  "[::]:91-92:81-82/udp"            | 127.0.0.1:91-92:81-82/udp | true
  {"target": 80, "published": "81"} | 127.0.0.1:81:80/tcp | true
  """)
  void each_form_of_a_port_is_published_on_loopback_only(
      String entry, String expected, boolean isFixed) throws IOException {
    PortMapping port = PortMapping.of(Json.JSON.readTree(entry));

    assertThat(port.onLoopback(/* hasIpv6= */ false)).containsExactly(expected);
    assertThat(port.onLoopback(/* hasIpv6= */ true))
        .isEqualTo(
            isFixed
                ? List.of(expected, expected.replace("127.0.0.1", "[::1]"))
                : List.of(expected));
  }
}
