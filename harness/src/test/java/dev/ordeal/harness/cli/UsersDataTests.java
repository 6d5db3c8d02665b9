package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.docker.compose.TestEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs tests on the host that bypass the PATH, beside a stopped project with the user's data. */
@Tag("recovery")
class UsersDataTests {
  private static final String PROJECT = "users-" + ProcessHandle.current().pid();

  /** The real programs, whatever the PATH of the tests has first. */
  private static final String PROGRAMS =
      """
      docker=$(command -v docker)
      if "$docker" compose version >/dev/null 2>&1; then compose="$docker compose"; else compose=$(command -v docker-compose); fi
      """;

  @TempDir private Path folder;
  private String variables;
  private String anonymous;

  private String shell(String script) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder("sh", "-ec", script)
            .directory(folder.toFile())
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(script).isZero();
    return output.strip();
  }

  @BeforeEach
  void create_the_users_project() throws IOException, InterruptedException {
    TestEngine.engine();
    Path project = Files.createDirectories(folder.resolve(PROJECT + "/files")).getParent();
    Files.writeString(
        project.resolve("compose.yml"),
        """
        services:
          db:
            image: debian:bookworm-slim
            command: sleep infinity
            init: true
            volumes: ["plain:/plain", "named:/named", "/anonymous", "./files:/files"]
        volumes: {plain: {}, named: {name: %s-named}}
        """
            .formatted(PROJECT));
    variables =
        shell(
                PROGRAMS
                    + "echo \"docker=$docker compose='$compose' path='$PATH' config=${DOCKER_CONFIG:-$HOME/.docker}\"")
            + "; cd %s; ".formatted(project);
    anonymous =
        shell(
            variables
                + """
                $compose up -d >/dev/null
                $compose exec -T db sh -c 'for d in plain named anonymous files; do echo mine >/$d/row; done'
                $docker inspect -f '{{range .Mounts}}{{if eq .Destination "/anonymous"}}{{.Name}}{{end}}{{end}}' $($compose ps -q db)
                $compose stop >/dev/null
                """);
  }

  @AfterEach
  void remove_it() throws IOException, InterruptedException {
    // This fails if a container of Ordeal still holds a volume.
    shell(
        variables
            + "$compose down; $docker volume rm %s_plain %<s-named %s"
                .formatted(PROJECT, anonymous));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          $docker compose -f compose.yml down -v | tests call 'docker compose down'
          bash -lc 'docker compose down -v' | tests call 'docker compose down'
          $docker compose -f compose.yml run --rm -T db sh -c 'echo tests >/named/row; echo tests >/files/row; echo it has run'; false | it has run
          PATH=$path DOCKER_CONFIG=$config $compose -f compose.yml down -v | db was removed while the tests ran
          env -i PATH=$path DOCKER_CONFIG=$config sh -c "$compose run --rm -T db true; sleep 60; $compose run --rm -T db rm /named/row" | Your own Compose project has got a container
          env -i PATH=$path DOCKER_CONFIG=$config $compose down -v >/dev/null 2>&1; echo it has run; false | it has run
          """)
  void the_data_survives(String tests, String words) throws IOException, InterruptedException {
    Result result =
        Result.of(
            "explore",
            "--compose=" + folder.resolve(PROJECT + "/compose.yml"),
            "--store=" + folder.resolve("store"),
            "--set=setup-limit=1s",
            "--",
            "sh",
            "-c",
            variables + tests);

    assertThat(result.out()).contains(words);
    assertThat(result.exitCode()).as("%s", result).isEqualTo(ExitCode.UNKNOWN);
    assertThat(
            shell(
                    variables
                        + "$docker run --rm --network none -v %s_plain:/a -v %<s-named:/b -v %s:/c debian:bookworm-slim cat /a/row /b/row /c/row; cat files/row"
                            .formatted(PROJECT, anonymous))
                .lines())
        .containsExactly("mine", "mine", "mine", "mine");
  }
}
