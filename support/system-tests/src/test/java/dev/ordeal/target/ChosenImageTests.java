package dev.ordeal.target;

import static dev.ordeal.harness.Environments.docker;
import static dev.ordeal.harness.Environments.local;
import static dev.ordeal.harness.Environments.sim;
import static dev.ordeal.harness.assertj.OrdealAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.Environment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.target.Image;
import dev.ordeal.harness.target.Target;
import dev.ordeal.target.etcd.EtcdTarget;
import dev.ordeal.target.hazelcast.HazelcastTarget;
import dev.ordeal.target.kafka.KafkaTarget;
import dev.ordeal.target.ratis.RatisTarget;
import dev.ordeal.target.zookeeper.ZooKeeperTarget;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code --set image=…}. */
class ChosenImageTests {
  private static final String NAME = "ordeal/chosen-by-a-test:latest";

  @TempDir private Path folder;

  private Trial trial(Target target) {
    return Trial.named("chosen")
        .target(target)
        .set("image", NAME)
        .nodes(1)
        .nemesis("none")
        .rate(50)
        .timeLimit(Duration.ofSeconds(2))
        .store(folder.resolve("runs"));
  }

  @Test
  void it_is_refused_where_it_would_have_no_effect() {
    for (Environment other : List.of(sim(), local(), docker().with(Map.of("project", "shop")))) {
      assertThat(Trial.refusal(trial(new ZooKeeperTarget()).on(other).plan()))
          .hasValueSatisfying(why -> assertThat(why).startsWith("the setting 'image' is for"));
    }
  }

  @Test
  void a_library_has_no_image() {
    assertThatThrownBy(() -> trial(new RatisTarget()))
        .hasMessageContainingAll("target ratis takes no image", "--set version");
  }

  @Test
  void it_is_a_name_and_nothing_more() {
    assertThatThrownBy(() -> trial(new EtcdTarget()).set("image", "etcd\nRUN true"))
        .hasMessageContaining("expected an image such as");
  }

  @Tag("docker")
  @Tag("nightly")
  @Test
  void an_image_without_a_shell_runs_and_a_new_one_of_the_same_name_replaces_it() throws Exception {
    Trial trial = trial(new EtcdTarget()).on(docker());
    String alone =
        """
        RUN mkdir /alone && cp /usr/bin/etcd /alone && cp --parents $(ldd /usr/bin/etcd | grep -o '/[^ ]*') /alone
        FROM scratch
        COPY --from=0 /alone /
        USER 1000
        """;
    build(new EtcdTarget().image(), alone);
    assertThat(trial.run()).isLinearizable();

    build(new EtcdTarget().image(), alone + "ENV ETCD_ELECTION_TIMEOUT=none\n");
    assertThatThrownBy(trial::run).hasMessageContaining("ELECTION_TIMEOUT");
  }

  @Tag("docker")
  @Tag("nightly")
  @Test
  void a_java_server_runs_from_the_jars_of_the_image() throws Exception {
    Target old = new ZooKeeperTarget().with(Map.<String, Object>of("version", "3.9.3"));
    build(old.image(), "RUN mv /opt/ordeal /zookeeper-lib\n");

    TrialResult result = trial(new ZooKeeperTarget()).on(docker()).nodes(3).run();

    assertThat(result).isLinearizable();
    assertThat(result.run().nodes().resolve("n1/node.log"))
        .content(StandardCharsets.UTF_8)
        .contains("version=3.9.3");
  }

  @Tag("docker")
  @Tag("nightly")
  @Test
  void hazelcast_gets_the_listener_that_the_image_lacks() throws Exception {
    Target old = new HazelcastTarget().with(Map.<String, Object>of("version", "5.3.7"));
    build(
        old.image(), "RUN mkdir /hz && mv /opt/ordeal/hazelcast-*.jar /hz && rm -r /opt/ordeal\n");

    // On a busy machine, the first request of every client can time out.
    TrialResult result =
        trial(new HazelcastTarget()).on(docker()).nodes(3).timeLimit(Duration.ofSeconds(20)).run();

    assertThat(result).isLinearizable();
    assertThat(result.run().nodes().resolve("n1/node.log"))
        .content(StandardCharsets.UTF_8)
        .contains("5.3.7");
  }

  @Tag("docker")
  @Tag("nightly")
  @Test
  void kafka_is_formatted_by_the_tool_of_the_image() throws Exception {
    build(
        new KafkaTarget().image(),
        "RUN mkdir /libs && mv /opt/ordeal/*.jar /libs && rm -rf /opt/ordeal /libs/systems-*\n");

    TrialResult result = trial(new KafkaTarget()).on(docker()).run();

    assertThat(result.verdict().status()).isEqualTo(Verdict.Status.VALID);
    assertThat(result.run().nodes().resolve("n1/node.log"))
        .content(StandardCharsets.UTF_8)
        .contains("transaction.version=2");
  }

  /** Makes an image as a user would have it. */
  private void build(Image base, String more) throws IOException, InterruptedException {
    Needs.check(
        Prerequisite.DOCKER, EnvironmentException.class, () -> docker().check(new EtcdTarget()));
    Path context = Files.createTempDirectory(folder, "context");
    for (Map.Entry<String, Path> file : base.context().entrySet()) {
      Files.createDirectories(context.resolve(file.getKey()).getParent());
      Files.copy(file.getValue(), context.resolve(file.getKey()));
    }
    Files.writeString(context.resolve("Dockerfile"), base.dockerfile() + more);
    Process build =
        new ProcessBuilder("docker", "build", "--tag", NAME, context.toString())
            .redirectErrorStream(true)
            .start();
    String said = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(build.waitFor()).as(said).isZero();
  }
}
