package dev.ordeal.targetapi.file;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.target.HostPort;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.targetapi.yaml.Yaml;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The client over SQL, against H2 in memory, whose driver comes from Maven's repository. */
@Tag("processes")
class SqlStoreClientTests {
  private static final String API =
      """
      driver: com.h2database:h2:2.6.260
      url: jdbc:h2:mem:${host}
      setup: ['CREATE TABLE r (k VARCHAR(30) PRIMARY KEY, v VARCHAR(30))']
      read: SELECT v FROM r WHERE k = ${key}
      write: MERGE INTO r VALUES (${key}, ${value})
      cas: UPDATE r SET v = ${value} WHERE k = ${key} AND v = ${expected}
      create: INSERT INTO r VALUES (${key}, ${value})
      """;
  private static final String TOO_LONG = "x".repeat(40);

  private static Client client(String yaml) {
    SqlApi api = SqlApi.read(Yaml.parse("t.yml", yaml), Path.of("."), List.of());
    Client client = new SqlStoreClient(api, false, new HostPort("store", 1), "register", Map::of);
    assertThat(invoke(client, "setup", null, null)).isEqualTo(Completion.ok(null));
    return client;
  }

  private static Completion invoke(Client client, String f, String key, Object value) {
    return client.invoke(new Operation(f, key, value)).toCompletableFuture().join();
  }

  @Test
  void values_are_bound_and_only_listed_states_are_failures() {
    String text = "' OR '1'='1'; -- ?";
    try (Client client = client(API + "fail: ['22001']")) {
      assertThat(invoke(client, "cas", text, Arrays.asList(null, text)).type())
          .isEqualTo(EventType.OK);
      assertThat(invoke(client, "cas", text, Arrays.asList(null, 1)).error())
          .isEqualTo("cas-mismatch");
      assertThat(invoke(client, "cas", text, List.of(1, 2)).error()).isEqualTo("cas-mismatch");
      assertThat(invoke(client, "read", text, null)).isEqualTo(Completion.ok(text));
      assertThat(invoke(client, "read", "k", null)).isEqualTo(Completion.ok(null));
      assertThat(invoke(client, "write", "k", TOO_LONG).type()).isEqualTo(EventType.FAIL);
    }
    try (Client client = client(API + "fail: [{code: 22001}]")) {
      assertThat(invoke(client, "write", "k", TOO_LONG).type()).isEqualTo(EventType.FAIL);
    }
    try (Client client = client(API + "fail: [{code: 1290}]")) {
      Completion write = invoke(client, "write", "k", TOO_LONG);

      assertThat(write.type()).isEqualTo(EventType.INFO);
      assertThat(write.error()).startsWith("SQL state 22001");
    }
  }

  @Test
  void a_wrong_password_is_a_refused_login() throws SQLException {
    SqlApi api = SqlApi.read(Yaml.parse("t.yml", API), Path.of("."), List.of());
    try (Connection creator = api.driver().connect(new HostPort("locked", 1), Map.of());
        Statement statement = creator.createStatement();
        Client client =
            new SqlStoreClient(api, false, new HostPort("locked", 1), "register", Map::of)) {
      statement.execute("SET PASSWORD 'other'");

      assertThat(invoke(client, "read", "k", null).error())
          .contains("login refused: SQL state 28000");
    }
  }
}
