package dev.ordeal.target;

import static dev.ordeal.harness.Environments.docker;
import static dev.ordeal.harness.assertj.OrdealAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.target.Target;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.target.postgres.PostgresTarget;
import dev.ordeal.target.redis.RedisTarget;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import dev.ordeal.workload.SetWorkload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Built-in clients on Compose files whose layout is not Ordeal's: the primary is the last node. */
@Tag("docker")
@Tag("nightly")
class JoinedTargetsTests {
  /** The image of etcd has neither etcdctl nor curl. */
  private static final String ENABLE_AUTH =
      """
      post() (
        exec 3<>/dev/tcp/127.0.0.1/2379
        printf 'POST /v3/auth/%s HTTP/1.0\\r\\nContent-Length: %d\\r\\n\\r\\n%s' $1 ${#2} $2 >&3
        grep '200 OK' <&3
      )
      until post user/add '{"name":"root","password":"made-up"}'; do sleep 1; done
      post role/add '{"name":"root"}'
      post user/grant '{"user":"root","role":"root"}'
      post enable {}\
      """;

  @TempDir private Path folder;

  private Trial trial(Target target, String compose) throws IOException {
    Needs.check(Prerequisite.DOCKER, EnvironmentException.class, () -> docker().check(target));
    Files.writeString(folder.resolve("Dockerfile"), target.image().dockerfile());
    Path file = Files.writeString(folder.resolve("compose.yml"), compose);
    return Trial.named("joined")
        .target(target)
        .on(docker().with(Map.of("compose", file.toString())))
        .nemesis("partition:leader@1s+2s")
        .rate(30)
        .timeLimit(Duration.ofSeconds(4))
        .store(folder.resolve("runs"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nats     | nats-server --js
          etcd     | exec ETCD
          postgres | POSTGRES trust
          galera   | GALERA --skip-grant-tables
          rabbitmq | RABBIT
          """)
  void a_file_with_a_built_in_client_runs_on_a_new_server(String name, String script)
      throws Exception {

    assertThat(onServer(name, script).run()).isValid();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nats     | NATS_PASSWORD | nats-server --js --user u --pass made-up
          redis    | REDISCLI_AUTH | redis-server --requirepass made-up
          etcd     | cannot log in | etcd --data-dir /tmp/d & ENABLE_AUTH; kill %1; wait; exec ETCD
          postgres | PGPASSWORD    | POSTGRES scram-sha-256
          galera   | MYSQL_PWD     | GALERA
          rabbitmq | DEFAULT_PASS  | export RABBITMQ_DEFAULT_PASS=made-up; RABBIT
          """)
  void a_refused_login_is_a_mistake_of_the_user(String name, String advice, String script)
      throws Exception {
    assertThatThrownBy(onServer(name, script)::run)
        .hasMessageContainingAll("login refused", advice)
        .isInstanceOfSatisfying(
            TrialException.class, e -> assertThat(e.kind()).isEqualTo(TrialException.Kind.REFUSED));
  }

  private Trial onServer(String name, String script) throws IOException {
    Files.writeString(
        folder.resolve("start"),
        script
            .replace("ENABLE_AUTH", ENABLE_AUTH)
            .replace(
                "ETCD",
                "etcd --data-dir /tmp/d --{listen,advertise}-client-urls=http://0.0.0.0:2379")
            .replaceAll(
                "POSTGRES (.*)",
                "cd /etc/postgresql/15/main; echo host all all all $1 >> pg_hba.conf;"
                    + " su postgres -c '/usr/lib/postgresql/15/bin/postgres -D . -h 0.0.0.0'")
            .replace(
                "GALERA",
                "mariadbd --no-defaults --user=mysql --socket=/tmp/s --binlog-format=ROW --wsrep-on=ON"
                    + " --wsrep-provider=/usr/lib/galera/libgalera_smm.so --wsrep-cluster-address=gcomm://")
            .replaceAll(
                "RABBIT$",
                "echo loopback_users = none > /etc/rabbitmq/rabbitmq.conf;"
                    + " /usr/lib/rabbitmq/bin/rabbitmq-server"));
    Path file = Files.writeString(folder.resolve("t.yml"), "{ready: port, built-in: " + name + "}");
    Registry registry = Registry.load();
    return trial(
            registry.target(name),
            "services: {a: {build: ., command: bash /start, volumes: ['./start:/start:ro']}}")
        .target(registry.target(file.toString()))
        .workload(registry.workload(name.equals("rabbitmq") ? "queue" : "set"))
        .nemesis("none")
        .clients(2)
        .timeLimit(Duration.ofSeconds(2));
  }

  @Test
  void redis_needs_no_sentinel() throws Exception {
    String compose =
        """
        services:
          a: {build: ., command: redis-server --protected-mode no --replicaof b 6379}
          b: {build: ., command: redis-server --protected-mode no --repl-diskless-sync-delay 0}
        """;

    assertThat(trial(new RedisTarget(), compose).workload(new SetWorkload()).run()).isValid();
  }

  @Test
  void the_primary_of_postgres_is_found() throws Exception {
    String compose =
        """
        x-server: &server
          build: .
          user: postgres
          environment: {PGDATA: /tmp/db, PATH: "/usr/lib/postgresql/15/bin:/usr/bin"}
          entrypoint: [bash, -c]
        services:
          a:
            <<: *server
            command: ["until pg_basebackup -h b -R -c fast -D /tmp/db; do sleep 1; done; exec postgres -h '*'"]
          b:
            <<: *server
            command:
              - initdb -N && printf 'host %s all all trust\\n' all replication >> /tmp/db/pg_hba.conf && exec postgres -h '*'
        """;
    Trial trial = trial(new PostgresTarget(), compose);

    assertThat(trial.run()).isLinearizable();
    assertThat(trial.set("reads", "standby").run()).isInvalid();
  }

  @Test
  void patroni_fails_over_when_its_primary_is_cut_off() throws Exception {
    String compose =
        """
        x-server: &server
          build: .
          user: postgres
          volumes: ["./patroni.yml:/patroni.yml"]
          command: >-
            bash -c 'PATRONI_NAME=$$HOSTNAME PATRONI_RESTAPI_CONNECT_ADDRESS=$$HOSTNAME:8008
            PATRONI_POSTGRESQL_CONNECT_ADDRESS=$$HOSTNAME:5432 exec patroni /patroni.yml'
        services:
          a: *server
          b: *server
          etcd:
            build: .
            command: etcd --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://etcd:2379
        """;
    Trial trial = trial(new PostgresTarget(), compose);
    Files.writeString(
        folder.resolve("Dockerfile"),
        """
        FROM debian:bookworm-slim
        RUN apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y \
        --no-install-recommends postgresql patroni python3-etcd etcd-server
        """);
    Files.writeString(
        folder.resolve("patroni.yml"),
        """
        scope: trial
        etcd3: {hosts: "etcd:2379"}
        restapi: {listen: "0.0.0.0:8008"}
        bootstrap:
          dcs: {ttl: 10, loop_wait: 2, retry_timeout: 4, postgresql: {use_pg_rewind: true}}
          initdb: [no-sync, data-checksums]
        postgresql:
          listen: 0.0.0.0:5432
          bin_dir: /usr/lib/postgresql/15/bin
          data_dir: /tmp/db
          authentication: {superuser: {username: postgres}, replication: {username: standby}}
          pg_hba: [local all all trust, host all all all trust, host replication all all trust]
          basebackup: {checkpoint: fast}
        """);

    TrialResult result =
        trial
            .environmentSettings(Map.of("services", "a,b"))
            .nemesis("partition:leader@2s+30s")
            .timeLimit(Duration.ofSeconds(35))
            .run();

    assertThat(result.remarks()).anyMatch(remark -> remark.endsWith("services: etcd"));
    Path nodes = folder.resolve("runs/joined/latest/nodes");
    assertThat(
            Files.readString(nodes.resolve("n1/node.log"))
                + Files.readString(nodes.resolve("n2/node.log")))
        .contains("because DCS is not accessible", "promoted self to leader");
  }

  @Test
  void the_output_of_a_container_that_does_not_start_is_kept() throws Exception {
    Trial trial =
        trial(new RedisTarget(), "services: {a: {build: ., command: redis-server --no-such 1}}");

    assertThatThrownBy(trial.workload(new SetWorkload()).nemesis("none")::run)
        .hasMessageContaining("has exited with code 1")
        .hasMessageContaining("harness.log");
    try (var files = Files.walk(folder.resolve("runs"))) {
      assertThat(files.filter(file -> file.endsWith("harness.log")).findFirst().orElseThrow())
          .content(UTF_8)
          .contains("FATAL CONFIG FILE ERROR");
    }
  }
}
