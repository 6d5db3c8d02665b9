package dev.ordeal.environments.docker.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.dockerjava.api.DockerClient;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.LaunchProgress;
import dev.ordeal.environments.docker.cluster.DockerEngine;
import dev.ordeal.environments.docker.cluster.Engine;
import dev.ordeal.environments.docker.cluster.ImageFinder;
import dev.ordeal.environments.simulated.image.CachedImage;
import dev.ordeal.environments.simulated.image.ImageCache;
import dev.ordeal.environments.simulated.image.ImageConfig;
import dev.ordeal.environments.simulated.image.TestTar;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

@Tag("docker")
class ResolvedComposeTests {
  @TempDir Path folder;

  private ResolvedCompose compose(String text) throws Exception {
    Needs.tool(Prerequisite.COMPOSE, EnvironmentException.class, ComposeFiles::program);
    return ResolvedCompose.of(List.of(Files.writeString(folder.resolve("compose.yml"), text)));
  }

  private ImageFinder finder(Optional<Engine> engine) throws EnvironmentException {
    return new ImageFinder(
        new ImageCache(folder.resolve("cache")), List.of(), folder, engine, LaunchProgress.NONE);
  }

  @Test
  void without_an_engine_images_come_from_the_archives_beside_the_file() throws Exception {
    ResolvedCompose compose =
        compose(
            """
            services:
              app: {build: ., command: [echo, $$HOME]}
              db: {image: "store:1"}
            """);
    Files.write(
        folder.resolve("a.tar"),
        TestTar.saved("store:1", "amd64", new TestTar().file("db", "").bytes()));
    assertThatThrownBy(() -> compose.images(finder(Optional.empty()), LaunchProgress.NONE))
        .hasMessageContainingAll("no archive has the image of service app", "ORDEAL_IMAGES");
    Files.write(
        folder.resolve("b.tar"),
        TestTar.saved("shop-app", "amd64", new TestTar().file("app", "").bytes()));

    assertThat(compose.images(finder(Optional.empty()), LaunchProgress.NONE))
        .containsOnlyKeys("app", "db")
        .allSatisfy((service, image) -> assertThat(image.files().root().resolve(service)).exists());
    assertThat(compose.tree().at("/services/app/command/1").asString("")).isEqualTo("$HOME");
  }

  @Test
  void a_built_image_keeps_its_digest_and_takes_no_tag_of_the_user() throws Exception {
    DockerClient client = TestEngine.engine();
    Files.writeString(
        Files.createDirectory(folder.resolve("app")).resolve("Dockerfile"),
        """
        FROM scratch
        COPY --chown=5:6 Dockerfile /srv/
        ENV A=b=c
        WORKDIR /srv
        USER 5
        STOPSIGNAL SIGINT
        VOLUME /data
        EXPOSE 80 53/udp
        HEALTHCHECK --interval=2s CMD ask it
        ENTRYPOINT ["run"]
        """);
    ResolvedCompose compose =
        compose(
            """
            services:
              a: {image: "ordeal-tag-of-the-user:latest"}
              b: {build: app, image: ordeal-tag-of-the-user}
            """);
    ImageFinder finder = finder(Optional.of(DockerEngine.find()));

    CachedImage image = compose.images(finder, LaunchProgress.NONE).get("a");
    try {
      assertThat(compose.images(finder, LaunchProgress.NONE).values())
          .containsExactly(image, image);
      assertThat(finder.find("ordeal-tag-of-the-user")).isEmpty();
      assertThat(image.files().attributes().get("/srv/Dockerfile").group()).isEqualTo(6);
      ImageConfig config = image.config();
      assertThat(config.entryPoint()).containsExactly("run");
      assertThat(config.command()).isEmpty();
      assertThat(config.variables()).containsEntry("A", "b=c");
      assertThat(config.workingFolder()).contains("/srv");
      assertThat(config.user()).contains("5");
      assertThat(config.stopSignal()).contains("SIGINT");
      assertThat(config.volumes()).containsExactly("/data");
      assertThat(config.exposedPorts()).containsExactly(80);
      assertThat(config.healthCheck())
          .contains(
              new ImageConfig.HealthCheck(
                  List.of("/bin/sh", "-c", "ask it"),
                  Duration.ofSeconds(2),
                  Duration.ofSeconds(30),
                  Duration.ZERO,
                  Duration.ofSeconds(5),
                  3));
    } finally {
      client
          .removeImageCmd(
              ResolvedCompose.underOwnTag(compose.tree().withObject("/services/b"))
                  .get("image")
                  .asString(""))
          .exec();
    }
  }

  @Test
  void a_refusal_keeps_the_reason_of_compose() throws Exception {
    compose("services: {a: {image: x}}");
    assertThatThrownBy(() -> compose("services:\n\ta: {image: x}\n"))
        .hasMessageMatching("Compose rejects .*cannot start any token.*");
    assertThatThrownBy(() -> compose("services:\n  a:\n\u00a0   image: x\n    user: y\n"))
        .hasMessageMatching(".*mapping values are not allowed.*no-break spaces.*");
  }

  @Test
  void the_variable_of_a_secret_may_be_in_the_env_file() throws Exception {
    Needs.tool(Prerequisite.COMPOSE, EnvironmentException.class, ComposeFiles::program);
    Files.writeString(folder.resolve(".env"), "PHRASE='two words'\n");

    JsonNode values =
        new ComposeFiles(List.of(folder.resolve("compose.yml")))
            .variables(List.of("PHRASE", "NOT_SET"));

    assertThat(values.path("PHRASE").asString("")).isEqualTo("two words");
    assertThat(values.hasNonNull("NOT_SET")).isFalse();
  }
}
