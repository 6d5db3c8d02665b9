package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.docker.compose.TestEngine;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Searches {@code support/counter} by the command line, and confirms its failures on Docker. */
@Tag("recovery")
class RecoverySearchTests {
  private static final String BUGGY = "../support/counter/compose.yml";
  private static final String FIXED = BUGGY + ",../support/counter/fixed.yml";

  @TempDir private Path folder;

  @BeforeAll
  static void find_the_tools() {
    TestEngine.engine();
    Needs.jdk25(SimulatorJvm::find);
  }

  private Result explore(String files, String... more) {
    return Result.of(
        Stream.concat(
                Stream.of(
                    "explore", "--compose", files, "--seed=1", "--threads=1", "--store=" + folder),
                Stream.of(more))
            .toArray(String[]::new));
  }

  @Test
  void a_file_with_nothing_to_judge_by_is_unknown() {
    Result result = explore(BUGGY + ",without:tests");

    assertThat(result.exitCode()).isEqualTo(ExitCode.UNKNOWN);
    assertThat(result.err()).contains("tests=web: curl", "depends_on: [web]");
  }

  @Test
  @Tag("nightly")
  void a_kill_at_an_event_finds_a_lock_that_stays() throws IOException {
    Path more =
        Files.writeString(
            folder.resolve("more.yml"),
            """
            services:
              counter:
                command:
                  - perl
                  - -MIO::Socket::INET
                  - -e
                  - |
                    die "found a stale lock" if -e '/lock';
                    $$server = IO::Socket::INET->new(LocalPort => 8000, Listen => 9, ReuseAddr => 1);
                    while ($$client = $$server->accept) { mkdir '/lock'; warn "the lock is taken"; rmdir '/lock' }
            """);

    Result result =
        explore(
            FIXED + "," + more + ",without:web",
            "--nemesis=kill",
            "--seeds=30",
            "--stop-after=1",
            "--set=recovery-limit=4s",
            "--set=tests=tests: bash -c ': </dev/tcp/counter/8000' && sleep 0.1");

    assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(ExitCode.INVALID);
    assertThat(Files.readString(folder.resolve("explore/latest/shrunk.scenario")))
        .containsPattern("(before|after) .*: (kill|vanish)");
  }

  @Test
  @Tag("nightly")
  void tests_that_stumble_over_their_interrupted_run_are_not_blamed_on_the_stack() {
    Result result =
        explore(
            FIXED,
            "--nemesis=kill",
            "--seeds=2",
            "--set=recovery-limit=4s",
            "--set=tests=tests: sleep 1; mkdir /lock && bash /app/smoke.sh && rmdir /lock");

    assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(ExitCode.UNKNOWN);
    assertThat(result.out()).contains("unclear").doesNotContain("NEVER");
  }

  @Test
  @Tag("nightly")
  void the_fixed_sample_survives_each_fault_when_idle_amid_tests_and_at_an_event() {
    Result result = explore(FIXED, "--seeds=84", "--time-limit=20m");

    assertThat(result.exitCode()).as(result.out() + result.err()).isEqualTo(ExitCode.VALID);
  }

  @ParameterizedTest
  @Tag("nightly")
  @CsvSource(
      delimiter = '@',
      textBlock =
          """
          tests @ reset web
          tests @ restart counter
          tests: [ -e /old ] || getent hosts web >/old; getent hosts web | cmp -s /old @ move web; wait 4s
          web: [ ! -e /dev/shm/lost ] && RES_OPTIONS=timeout:1 getent hosts counter || ! touch /dev/shm/lost @ fail-dns web; run tests; fast
          """)
  void docker_confirms(String tests, String steps) throws IOException {
    Path scenario =
        Files.writeString(
            folder.resolve("steps.scenario"),
            """
            target test-commands compose="%s" services="web,counter" client-services="web,counter" tests="%s"
            workload test-commands recovery-limit="4s"
            nodes 2
            %s
            """
                .formatted(Path.of(BUGGY).toAbsolutePath(), tests, steps.replace("; ", "\n")));

    Result result =
        Result.of("replay", scenario.toString(), "--on=docker", "--tries=1", "--store=" + folder);

    assertThat(result.out() + result.err()).contains("1 of 1");
    assertThat(result.exitCode()).as(result.out()).isEqualTo(ExitCode.INVALID);
  }
}
