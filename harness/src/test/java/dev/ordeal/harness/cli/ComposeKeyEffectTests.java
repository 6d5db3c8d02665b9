package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.docker.compose.TestEngine;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each of these simulated keys makes a command pass that fails without it. */
@Tag("images")
@Tag("nightly")
class ComposeKeyEffectTests {
  @TempDir private Path folder;

  private int run(String ofApp, String ofOther, String test) throws IOException {
    Files.writeString(folder.resolve("a.env"), "A=1");
    Path file =
        Files.writeString(
            folder.resolve("compose.yml"),
            """
            services:
              app: {image: 'debian:bookworm-slim', command: sleep 999, %s}
              other: {image: 'debian:bookworm-slim', command: [sh, -c, 'trap "touch /v/usr1; exit" USR1; echo >>/v/starts; sleep 3; touch /v/up; sleep 999 & wait'], volumes: [/v], environment: {B: 1}, %s}
            """
                .formatted(ofApp, ofOther));
    Path steps =
        Files.writeString(
            folder.resolve("steps.scenario"),
            "stack compose=\"%s\" services=\"app,other\" tests=\"app: %s\" setup-limit=\"5s\" recovery-limit=\"1s\"\nrestart other\n"
                .formatted(file, test));
    return Result.of("replay", steps.toString(), "--store=" + folder).exitCode();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '@',
      quoteCharacter = '~',
      textBlock =
          """
          <env_file: a.env>             @ ~~                        @ [ $A ]
          <extends: {service: other}>   @ ~~                        @ [ $B ]
          <links: ['other:alias']>      @ ~~                        @ getent hosts alias
          <network_mode: none>          @ ~~                        @ ! getent hosts other
          <volumes_from: [other]>       @ ~~                        @ ls /v/up
          ~~                            @ <container_name: named>   @ getent hosts named
          ~~                            @ <scale: 2>                @ [ $(getent hosts other | wc -l) = 2 ]
          volumes_from: [other]         @ <stop_signal: SIGUSR1>    @ [ $(wc -l </v/starts) = 1 ] || ls /v/usr1
          depends_on: {other: {condition: service_healthy}} @ healthcheck: {test: ls /v/up, interval: 1s, retries: 1, <start_period: 9s>} @ true
          """)
  void a_key_takes_effect(String ofApp, String ofOther, String test) throws IOException {
    TestEngine.engine();
    assertThat(run(ofApp.replaceAll("[<>]", ""), ofOther.replaceAll("[<>]", ""), test))
        .isEqualTo(ExitCode.VALID);
    folder = Files.createDirectory(folder.resolve("without"));
    assertThat(run(ofApp.replaceAll("<.*>", ""), ofOther.replaceAll("<.*>", ""), test))
        .isNotIn(ExitCode.VALID, ExitCode.BAD_ARGUMENTS);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '@',
      quoteCharacter = '~',
      textBlock =
          """
          depends_on: {other: {condition: service_healthy}} @ healthcheck: {test: '! ls /v/up', start_period: 9s, <start_interval: 1s>} @ true
          depends_on: {other: {condition: service_healthy, <required: false>}} @ healthcheck: {test: 'false', interval: 1s} @ true
          volumes_from: [other] @ healthcheck: {test: touch /v/checked, interval: 1s, <disable: true>} @ ! ls /v/checked
          volumes_from: [other] @ entrypoint: [sh, -c, 'mkdir /v/a || mkdir /v/b || mkdir /v/c || exec sleep 999; exit 1'], init: true, deploy: {restart_policy: {condition: on-failure, max_attempts: 1<0>}} @ ls /v/c
          """)
  void a_key_of_compose_2_takes_effect(String ofApp, String ofOther, String test) throws Exception {
    TestEngine.engine();
    Needs.that(
        Prerequisite.COMPOSE_2,
        new ProcessBuilder("docker", "compose", "version").start().waitFor() == 0,
        "'docker compose' does not work");

    a_key_takes_effect(ofApp, ofOther, test);
  }
}
