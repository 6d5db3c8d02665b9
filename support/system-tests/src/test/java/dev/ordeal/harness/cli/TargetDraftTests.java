package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.stack.ComposeService;
import dev.ordeal.environments.stack.Stack;
import dev.ordeal.history.text.Json;
import dev.ordeal.runner.registry.Registry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tools.jackson.databind.JsonNode;

/** What {@code init} makes of typical Compose files. */
class TargetDraftTests {
  @TempDir Path folder;

  private static TargetDraft draft(String services, String... chosen) {
    JsonNode written =
        Json.JSON.valueToTree(
            new Load(LoadSettings.builder().build()).loadFromString("{" + services + "}"));
    return TargetDraft.of(
        new Stack(
            written
                .propertyStream()
                .map(each -> new ComposeService(each.getKey(), each.getValue()))
                .toList()),
        List.of(chosen),
        Registry.load().targets());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          a b | 8500  | /v1/kv/            | one cluster     | a: {image: 'hashicorp/consul:1'}, b: {image: consul, ports: ['127.0.0.1:1:8500']}
          a   | 9092  | built-in: kafka    | advertise       | a: {image: 'confluentinc/cp-kafka:7'}, y: {image: zookeeper}, z: {image: zookeeper}
          b   | 19092 | built-in: kafka    | advertise       | a: {image: apache/kafka, environment: [KAFKA_PROCESS_ROLES=controller]}, b: {image: bitnami/kafka, environment: {KAFKA_CFG_LISTENERS: 'CONTROLLER://:9093,IN://:19092'}}, kafka-init: {image: apache/kafka}
          a b | 7001  | "b": 7002          | REDISCLI_AUTH   | a: {image: redis, command: redis-server --port 7001 --requirepass made-up}, b: {image: redis, command: [redis-server, --port, 7002]}, s: {image: redis, command: redis-server /s.conf --sentinel}
          a   | 6379  | built-in: redis    | REDIS_PASSWORD  | a: {image: bitnami/redis, environment: {REDIS_PASSWORD: made-up}}, s: {image: bitnami/redis-sentinel}, t: {image: redis, command: redis-cli ping}
          a   | 6379  | built-in: redis    | Redis Cluster   | a: {image: redis, command: redis-server --cluster-enabled yes}
          a   | 6379  | built-in: redis    | the port of a   | a: {image: redis, expose: [7000]}
          p   | 5432  | built-in: postgres | PGPASSWORD      | d: {image: patroni, command: etcd --name d}, e: {image: patroni, command: etcd}, h: {image: patroni, command: haproxy}, p: {image: patroni}
          a   | 5433  | built-in: postgres | POSTGRES_USER   | a: {image: 'postgres:16', environment: {POSTGRES_USER: u}, healthcheck: {test: [CMD, pg_isready, -p, 5433]}}
          a   | 5432  | built-in: postgres | Only the port   | a: {image: own, ports: [{target: 5432}]}
          a   | 3306  | jdbc:mariadb       | MYSQL_PWD       | a: {image: mariadb, environment: {MARIADB_ROOT_PASSWORD: made-up}}
          a   | 3306  | built-in: galera   | MYSQL_PWD       | a: {image: bitnami/mariadb-galera}
          a   | 27018 | "${nodes}"         | write client.py | a: {image: mongo, command: --port 27018}, setup: {image: mongo}
          a   | 9042  | "${nodes}"         | write client.py | a: {image: cassandra, ports: [7000, 9042]}
          a   | 4222  | built-in: nats     | JetStream       | a: {image: nats, command: --http_port 8222}
          a   | 12379 | built-in: etcd     | and not b       | a: {image: etcd, environment: {ETCD_LISTEN_CLIENT_URLS: 'http://0.0.0.0:12379'}}, b: {build: .}
          b c | 7000  | GET /kv/           | only an example | a: {image: proxy}, b: {image: own}, c: {image: own, ports: ['1:7000/tcp']}
          a   | 4001  | GET /kv/           | [4001, 4002]    | a: {build: ., command: '-raft :4002', healthcheck: {test: 'curl localhost:4001/'}}
          a   | 8080  | GET /kv/           | is a guess      | a: {build: {context: .}}
          d   | 5432  | built-in: postgres | and not u,h     | d: {image: postgres}, u: {image: adminer, ports: [8080], depends_on: {d: {}}}, h: {image: haproxy, depends_on: {d: {}}}
          d   | 6379  | built-in: redis    | and not tests   | d: {image: redis}, tests: {build: ., depends_on: {d: {}}}
          a   | 3000  | GET /kv/           | application     | d: {image: postgres, ports: [5432]}, a: {build: ., ports: ['1:3000']}
          p   | 80    | GET /kv/           | application     | a: {image: own, environment: {URL: 'redis://:made-up@d'}}, d: {image: redis}, p: {image: nginx, depends_on: {a: {}}}
          p   | 80    | GET /kv/           | application     | d: {image: redis}, p: {image: nginx}, tests: {image: own, depends_on: {p: {}}}
          """)
  void a_draft_can_be_read_and_says_what_is_open(
      String nodes, int port, String client, String note, String services) throws IOException {
    TargetDraft draft = draft(services);
    Path file = Files.writeString(folder.resolve("t.yml"), draft.text(""));

    assertThat(draft.nodes()).map(DraftService::name).containsExactly(nodes.split(" "));
    assertThat(Registry.load().target(file.toString()).ports().get(0).number()).isEqualTo(port);
    assertThat(draft.notes()).anyMatch(each -> each.contains(note));
    assertThat(file).content(UTF_8).contains(client, note).doesNotContain("made-up");
  }

  @Test
  void a_plain_cluster_leaves_nothing_open() {
    assertThat(draft("a: {image: redis}, b: {image: redis, command: --replicaof a 6379}").notes())
        .isEmpty();
  }

  @Test
  void faults_hit_all_servers_of_an_application_unless_the_user_chooses_its_store() {
    String services =
        """
        db: {image: postgres}, schema: {image: own}, e2e: {image: own},
        worker: {image: own, depends_on: {db: {}}},
        web: {image: own, ports: [80], depends_on: {schema: {condition: service_completed_successfully}}}\
        """;

    assertThat(draft(services).command("explore", folder, folder))
        .endsWith("--services db,worker,web");
    assertThat(draft(services).command("test", folder, folder)).endsWith("--services web");
    assertThat(draft(services, "db").text("")).contains("built-in: postgres");
  }

  @Test
  void the_user_can_choose_the_nodes() {
    TargetDraft draft = draft("a: {image: apache/kafka}, z: {image: zookeeper}", "z");

    assertThat(draft.text(draft.command("explore", Path.of("c.yml"), Path.of("t.yml"))))
        .contains("built-in: zookeeper", "explore --compose c.yml --target t.yml --services z");
  }

  @Test
  void the_command_names_a_workload_where_the_target_has_no_default() {
    assertThat(draft("a: {image: redis}").command("test", folder, folder))
        .endsWith("--workload set");
  }
}
