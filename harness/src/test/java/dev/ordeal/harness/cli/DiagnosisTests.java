package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.docker.compose.TestEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Searches stacks of {@code support/both-ways}, and reads what their failures say. */
@Tag("recovery")
class DiagnosisTests {
  @TempDir private Path folder;

  private Result explore(String on, String web, String options, String... more) throws IOException {
    TestEngine.engine();
    Path file =
        Files.writeString(
            folder.resolve("web.yml"), "services: {web: {command: '%s'}}".formatted(web));
    String command =
        "explore --on=%s --compose=../support/both-ways/compose.yml,%s --seed=1 --threads=1 --stop-after=1 --set=recovery-limit=4s --store=%s %s"
            .formatted(on, file, folder, options);
    return Result.of(
        Stream.concat(Stream.of(command.split(" ", -1)), Stream.of(more)).toArray(String[]::new));
  }

  private String read(String file) throws IOException {
    return Files.readString(folder.resolve(file));
  }

  private void isToldOnceInTheUsersWords(String on) throws IOException {
    Result result = explore(on, "perl /service.pl connect-once", "--nemesis=kill --seeds=1");
    String title = "web does not recover after db is killed";
    assertThat(result.out())
        .containsOnlyOnce("FAILED  " + title)
        .contains(
            "the connection to db is lost (once",
            "had 1 connection to db, has none now, and has not tried");
    String page = read("explore/latest/report.html");
    assertThat(page)
        .contains(">" + title + "</h1>", "Kill web", "usual-fixes.md#never-tries-again");
    assertThat(folder.resolve("explore/latest/usual-fixes.md")).exists();
    assertThat(
            result.out()
                + read("explore/latest/shrunk.scenario")
                + (page + read("searches/latest/index.html"))
                    .replaceAll("(?s)<script.*?</script>|<[^>]*>", " "))
        .doesNotContainPattern("\\bn[12]\\b|test-commands|wrong-history|[Cc]lients \\d");
    assertThat(read("searches/latest/junit.xml"))
        .containsPattern("name=\"db, kill\"[^>]*><failure[^>]*" + title);
  }

  @Test
  void a_simulated_failure_is_told_once_in_the_users_words() throws IOException {
    isToldOnceInTheUsersWords("sim");
    String scenario = folder.resolve("explore/latest/shrunk.scenario").toRealPath().toString();
    assertThat(Result.of("recheck", scenario, "--runs=1", "--store=" + folder).out())
        .startsWith("still fails");
  }

  @Test
  @Tag("nightly")
  void so_is_one_on_docker() throws IOException {
    isToldOnceInTheUsersWords("docker");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          subscribe 0   | --nemesis=kill --seeds=5                                                | 1 | web keeps 1 connection open that db no longer knows about
          poll strictly | --nemesis=kill --seeds=3                                                | 1 | No route to host
          ping 5000     | --nemesis=partition --seeds=1                                           | 1 | Connection timed out
          drain 15      | --nemesis=action:restart --services=web --seeds=1                       | 1 | found a stale lock
          drain 5       | --nemesis=action:restart --services=web --seeds=2 --set=no-downtime=true | 2 | No request was under way
          """)
  void each_bug_has_its_own_evidence(String job, String options, int exitCode, String words)
      throws IOException {
    Result result = explore("sim", "perl /service.pl " + job, options);
    assertThat(result.out() + result.err()).contains(words);
    assertThat(result.exitCode()).as("%s", result).isEqualTo(exitCode);
  }

  @Test
  void a_dropped_request_fails_if_downtime_is_forbidden() throws IOException {
    Result result =
        explore(
            "sim",
            "perl /service.pl",
            "--nemesis=action:restart --services=web --seeds=1 --set=no-downtime=true",
            "--set=tests=tests: bash -c 'exec <>/dev/tcp/web/80; read; sleep 2; echo >&0; read'");
    assertThat(result.out() + result.err())
        .contains("1 DROPPED", "there is downtime after web is restarted");
  }

  @Test
  void data_on_no_volume_is_named() throws IOException {
    Result result =
        explore(
            "sim",
            "perl /service.pl",
            "--nemesis=action:restart --services=db --seeds=2",
            "--set=write=db: touch /srv/$ID; echo $ID >/srv/$ID",
            "--set=list=db: ls /srv");
    assertThat(result.out() + result.err())
        .contains("db, replace: LOST", "wrote to /srv, which is not on a volume");
  }

  @Test
  void a_stack_that_does_not_start_is_unknown_and_keeps_its_logs() throws IOException {
    Result result = explore("sim", "ls /nothing", "--seeds=9");
    assertThat(result.exitCode()).as("%s", result).isEqualTo(ExitCode.UNKNOWN);
    assertThat(result.out())
        .contains("explore --on docker", "1 trial ", "cannot access '/nothing'")
        .doesNotContain("db, kill");
    assertThat(read("explore/latest/nodes/n2/node.log")).contains("/nothing");
  }

  @Test
  void a_stack_with_a_target_file_gets_the_table_with_its_checkers_verdict() throws IOException {
    TestEngine.engine();
    Path more =
        Files.writeString(
            folder.resolve("more.yml"),
            "services: {cache: {image: 'debian:bookworm-slim', init: true, command: sleep infinity}}");
    Result result =
        Result.of(
            "explore",
            "--compose=../support/planted/compose.yml," + more,
            "--target=../support/planted/target.yml",
            "--services=store,cache",
            "--seeds=8",
            "--seed=1",
            "--threads=1",
            "--store=" + folder);
    assertThat(result.out() + result.err())
        .contains("store, kill: valid", "cache, replace: valid", "store, replace: LOST WRITE");
  }
}
