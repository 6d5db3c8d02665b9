package dev.ordeal.environments.docker.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.DockerClient;
import dev.ordeal.environments.LaunchProgress;
import dev.ordeal.environments.docker.ForkedDockerHarness;
import dev.ordeal.environments.docker.compose.TestEngine;
import dev.ordeal.harness.target.Image;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The user's settings for Docker are followed, and left as they are. */
@Tag("docker")
class DockerSettingsTests {
  @TempDir private Path home;

  @Test
  void a_build_gets_the_proxies_of_the_docker_command() throws Exception {
    DockerClient engine = TestEngine.engine();
    Path config =
        Files.writeString(
            home.resolve("config.json"),
            """
            {"proxies": {"default": {"httpProxy": "http://127.0.0.1:1", "noProxy": "a,b"},
                         "tcp://127.0.0.1:2": {"httpsProxy": "http://127.0.0.1:3"}}}
            """);
    Images images =
        new Images(
            new Machines(List.of(DockerEngine.find()), List.of("n1")),
            new BuildProxies(config),
            Runnable::run,
            LaunchProgress.NONE);
    String dockerfile =
        """
        FROM debian:bookworm-slim
        RUN test "$http_proxy $HTTP_PROXY $no_proxy.$https_proxy" = \\
          "http://127.0.0.1:1 http://127.0.0.1:1 a,b." && mkdir /%s
        """
            .formatted(home.getFileName());

    String built = images.of(new Image("ordeal/proxies:1", dockerfile, Map.of()));

    try {
      assertThat(engine.inspectImageCmd(built).exec().getConfig().getEnv())
          .noneMatch(variable -> variable.contains("127.0.0.1"));
    } finally {
      engine.removeImageCmd(built).exec();
    }
  }

  @Test
  void the_search_for_an_engine_writes_nothing_into_the_home_directory() throws Exception {
    TestEngine.engine();

    Process harness =
        ForkedDockerHarness.start(
            Map.of("DOCKER_HOST", "", "JAVA_TOOL_OPTIONS", "-Duser.home=" + home));

    assertThat(new String(harness.getInputStream().readAllBytes(), UTF_8))
        .contains("an engine answers");
    assertThat(home.resolve(".testcontainers.properties")).doesNotExist();
  }
}
