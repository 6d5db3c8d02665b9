package dev.ordeal.target;

import static dev.ordeal.harness.Environments.docker;
import static dev.ordeal.harness.assertj.OrdealAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.environment.EnvironmentException;
import dev.ordeal.harness.target.Target;
import dev.ordeal.target.postgres.PostgresTarget;
import dev.ordeal.target.redis.RedisTarget;
import dev.ordeal.testing.Needs;
import dev.ordeal.workload.SetWorkload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Built-in clients on Compose files whose layout is not Ordeal's: the primary is the last node. */
@Tag("slow")
@Tag("nightly")
class JoinedTargetsTests {
  @TempDir private Path folder;

  private Trial trial(Target target, String compose) throws IOException {
    Needs.check(EnvironmentException.class, () -> docker().check(target));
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
  void the_output_of_a_container_that_does_not_start_is_kept() throws Exception {
    Trial trial =
        trial(new RedisTarget(), "services: {a: {build: ., command: redis-server --no-such 1}}");

    assertThatThrownBy(trial.workload(new SetWorkload()).nemesis("none")::run)
        .hasMessageContaining("has exited with code 1")
        .hasMessageContaining("harness.log");
    try (var files = Files.walk(folder.resolve("runs"))) {
      assertThat(files.filter(file -> file.endsWith("harness.log")).findFirst().orElseThrow())
          .content()
          .contains("FATAL CONFIG FILE ERROR");
    }
  }
}
