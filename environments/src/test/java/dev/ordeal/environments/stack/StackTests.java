package dev.ordeal.environments.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.text.Json;
import java.io.IOException;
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
                  "admin": {"depends_on": ["db"]}}}\
                """));

    assertThat(stack.restartedWith("db")).containsExactly("web", "proxy");
    assertThat(stack.needing("db")).containsOnly("admin", "web", "proxy");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          80                                | []       | [80]     | true
          "91-93:80"                        | [91, 92, 93] | [80] | true
          "0.0.0.0:81:80"                   | [81]     | [80]     | true
          "[::]:91-92:81-82/udp"            | [91, 92] | [81, 82] | false
          {"target": 80, "published": "81"} | [81]     | [80]     | true
          """)
  void each_form_of_a_port_is_read(String entry, String published, String targets, boolean isTcp)
      throws IOException {
    PortMapping port = PortMapping.of(Json.JSON.readTree(entry));

    assertThat(port.publishedPorts()).hasToString(published);
    assertThat(port.targets()).hasToString(targets);
    assertThat(port.isTcp()).isEqualTo(isTcp);
  }
}
