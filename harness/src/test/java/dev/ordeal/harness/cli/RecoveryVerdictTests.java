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
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Searches variants of {@code support/counter} that invite a false pass or a false blame. */
@Tag("recovery")
class RecoveryVerdictTests {
  private static final String FIXED = "../support/counter/compose.yml,../support/counter/fixed.yml";
  private static final String WORKER =
      "worker: {image: 'debian:bookworm-slim', command: [bash, -c, 'sleep 1; %s'], restart: '%s'}";
  private static final String HEARTBEAT =
      "until exec 3<>/dev/tcp/counter/7000; do sleep 1; done; read <&3; sleep 20; exit 1";
  private static final String STUCK = "web: {environment: {RECONNECT: ''}%s}\n";

  @TempDir private Path folder;

  @BeforeAll
  static void find_the_tools() {
    TestEngine.engine();
    Needs.jdk25(SimulatorJvm::find);
  }

  private String files(String services) throws IOException {
    return FIXED
        + ","
        + Files.writeString(folder.resolve("more.yml"), "services:\n" + services.indent(2));
  }

  private Result explore(String services, String options) throws IOException {
    return Result.of(
        "explore --compose=%s --seed=1 --threads=1 --set=recovery-limit=4s --store=%s %s"
            .formatted(files(services), folder, options)
            .split(" ", -1));
  }

  private static String tests(String script) {
    return "tests: {command: [bash, -c, 'echo >>/runs; runs=$$(wc -l </runs); " + script + "']}";
  }

  private static String scenario(String files, String services, String steps) {
    return "target test-commands compose=\"%s\" services=\"%s\" client-services=\"%2$s\" tests=\"tests\"\nworkload test-commands recovery-limit=\"4s\"\nnodes %s\n%s\n"
        .formatted(files, services, services.split(",", -1).length, steps);
  }

  static Stream<Arguments> kills() {
    String idle = WORKER.formatted("sleep 9999", "no");
    return Stream.of(
        Arguments.of(WORKER.formatted(HEARTBEAT, "no"), 1, "worker stays down after exit code 1"),
        Arguments.of(WORKER.formatted(HEARTBEAT, "always"), 0, "worker crashed with exit code 1"),
        Arguments.of(
            STUCK.formatted(", command: [sh, -c, 'sleep 45; exec perl /app/web.pl']") + idle,
            1,
            "once web was restarted"),
        Arguments.of(
            idle
                + "\n"
                + tests("bash /app/smoke.sh || touch /lost; [ ! -e /lost ] || ((runs % 3))"),
            1,
            "errors kept returning"),
        Arguments.of(
            idle
                + "\ncounter: {command: [sh, -c, 'mkdir /once || sleep 20; exec perl /app/counter.pl']}",
            0,
            "without help but later than the limit"),
        Arguments.of(
            STUCK.formatted("")
                + idle
                + "\n"
                + tests(
                    "printf \"\\e[36mpassword\\e[0m=madeUp%s\\n\" Colour81x3; bash /app/smoke.sh"),
            1,
            "password=[masked]"));
  }

  @ParameterizedTest
  @MethodSource("kills")
  void a_kill_is_judged_by_what_lasts(String services, int exitCode, String words)
      throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("kill.scenario"),
            scenario(files(services), "counter,web,worker", "wait 3s\nkill counter"));

    Result result = Result.of("replay", file.toString(), "--store=" + folder);

    assertThat(result.out() + result.err()).contains(words).doesNotContain("madeUpColour");
    assertThat(result.exitCode()).isEqualTo(exitCode);
  }

  @Test
  void a_crash_is_quoted_by_its_exception_and_matches_a_scenario_that_quotes_another_line()
      throws IOException {
    Path printed =
        Path.of("../environments/src/test/resources/tracebacks/gunicorn-boot.txt").toRealPath();
    String worker =
        "worker: {image: 'debian:bookworm-slim', volumes: ['%s:/printed:ro'], command: [sh, -c, 'mkdir /once && exec sleep 9999; cat /printed; exit 3']}"
            .formatted(printed);
    String steps =
        """
        expect no recovery, worker stays down after exit code [INFO] Reason: Worker failed to boot.
        wait 3s
        kill worker
        """;
    Path file =
        Files.writeString(
            folder.resolve("earlier.scenario"),
            "stack compose=\"%s\" tests=\"tests\" recovery-limit=\"4s\"\n%s"
                .formatted(files(worker), steps));

    Result result = Result.of("replay", file.toString(), "--store=" + folder);

    assertThat(result.out() + result.err())
        .contains("exit code 3: ConnectionRefusedError: [Errno 111]", "failed as expected");
  }

  static Stream<Arguments> searches() {
    String kills = "--nemesis=kill --seeds=4";
    return Stream.of(
        Arguments.of(tests("true"), kills, 2, "unable to fail"),
        Arguments.of(tests("((runs != 7)) && bash /app/smoke.sh"), kills, 2, "are flaky"),
        Arguments.of(tests("((runs < 5)) && bash /app/smoke.sh"), kills, 2, "rate-limited"),
        Arguments.of(
            WORKER.formatted("sleep 9999", "always"),
            "--services=worker --nemesis=action:restart --seeds=2",
            0,
            "nothing found"),
        Arguments.of("web: {}", "--nemesis=kill --seeds=3", 2, "A pass needs 4 cells"),
        Arguments.of("web: {}", "--nemesis=action:restart --seeds=4", 0, "restart +replace\n"),
        Arguments.of(
            "tests: {environment: {PATH: /nowhere}, command: /bin/bash /app/smoke.sh}",
            kills,
            0,
            "nothing found"),
        Arguments.of(WORKER.formatted("sleep 20", "no"), kills, 0, "so it counts as a job"),
        Arguments.of(
            WORKER.formatted("sleep 90", "no"), "--nemesis=kill --seeds=6", 0, "nothing found"));
  }

  @ParameterizedTest
  @MethodSource("searches")
  void a_pass_needs_evidence_and_no_sound_stack_is_blamed(
      String services, String options, int exitCode, String words) throws IOException {
    Result result = explore(services, options);

    assertThat(result.out() + result.err()).containsPattern(words).doesNotContain("NEVER");
    assertThat(result.exitCode()).as(result.out()).isEqualTo(exitCode);
  }

  @Test
  void an_accepted_failure_covers_only_its_faulted_service() throws IOException {
    String services =
        """
        other: {image: 'debian:bookworm-slim', command: perl /app/counter.pl, volumes: ['./app:/app:ro']}
        web:
          restart: 'no'
          command: [bash, -c, 'sleep 1; for each in counter other; do read </dev/tcp/$$each/7000 & done; perl /app/web.pl & wait -n']
        """;
    Path known = Files.createDirectory(folder.resolve("known"));
    Files.writeString(
        known.resolve("counter.scenario"),
        scenario(
            files(services),
            "counter,other,web",
            "expect wrong-history: no recovery without a restart of web\nkill counter"));

    Result result = explore(services, "--nemesis=kill --seeds=2 --known=" + known);

    assertThat(result.out())
        .contains("FAILED  web does not recover after other is killed")
        .containsPattern("known .* service counter");
    assertThat(result.exitCode()).isOne();
  }

  @Test
  void a_failure_that_needs_a_late_no_route_says_that_docker_may_differ() throws IOException {
    String polls =
        "set -- $$(getent hosts counter); until (: </dev/tcp/$$1/7000) 2>&1 | grep route; do sleep 1; done; exit 1";
    Path file =
        Files.writeString(
            folder.resolve("outage.scenario"),
            scenario(
                files(WORKER.formatted(polls, "no")),
                "counter,web,worker",
                "wait 3s\nkill counter\nwait 60s"));

    Result result = Result.of("replay", file.toString(), "--store=" + folder);

    assertThat(result.out()).contains("worker stays down", "On Docker it sometimes hangs");
  }

  @Test
  void a_service_without_faults_is_still_found_stuck_and_cut_off() throws IOException {
    Result result =
        explore(STUCK.formatted(""), "--services=counter --nemesis=kill,partition --seeds=6");

    assertThat(result.out())
        .contains(
            "faults hit counter; faults spare web",
            "FAILED  web does not recover after counter is killed",
            "web had 1 connection to counter",
            "counter, cut: ")
        .doesNotContain("web, kill");
    assertThat(Files.readString(folder.resolve("searches/latest/search.json")))
        .contains("--services counter ");
  }

  @Test
  void a_scenario_with_fewer_nodes_says_which_services_it_could_not_restart() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("kill.scenario"),
            scenario(files(STUCK.formatted("")), "counter", "kill counter"));

    Result.of("replay", file.toString(), "--store=" + folder);

    assertThat(Files.readString(folder.resolve("scenario/latest/report.html")))
        .contains("so web may be stuck");
  }

  @Test
  void a_column_that_is_left_out_is_named_with_the_reason() throws IOException {
    Path alone =
        Files.writeString(
            folder.resolve("alone.yml"),
            "services: {db: {image: 'debian:bookworm-slim', command: sleep infinity}}");

    Result result =
        Result.of(
            "explore",
            "--compose=" + alone,
            "--set=tests=db: true",
            "--nemesis=kill,delay",
            "--seeds=1",
            "--store=" + folder);

    assertThat(result.out())
        .contains(
            "no 'slow' for db, since the stack has no other service",
            "no 'starts late' for db, since no other service has 'restart: always'");
  }

  @Test
  void a_late_recovery_is_marked_in_the_table() throws IOException {
    Result result =
        explore(
            "counter: {command: [sh, -c, 'mkdir /once || sleep 20; exec perl /app/counter.pl']}",
            "--services=counter --nemesis=kill --seeds=1");

    assertThat(result.out())
        .contains(
            " s, late",
            "later than the limit of 4s",
            "WARNING  the stack recovers late after counter is killed");
  }

  @Test
  void a_crash_that_heals_is_one_warning_whose_scenario_fails() throws IOException {
    // The first run of the tests lets the worker connect before the fault.
    String worker =
        WORKER.formatted(HEARTBEAT, "always") + "\n" + tests("sleep 3; bash /app/smoke.sh");
    String options = "--services=counter --nemesis=kill --seeds=2 --set=recovery-limit=1m";

    Result result = explore(worker, options);

    assertThat(result.out())
        .containsOnlyOnce("WARNING  worker crashes after counter")
        .contains("result: no failure, 1 warning")
        .doesNotContain("nothing found");
    assertThat(result.exitCode()).isZero();
    Path known = folder.resolve("searches/latest/warnings").toRealPath();
    Path scenario = known.resolve("crash-of-worker-at-a-fault-of-counter.scenario");
    Result replay = Result.of("replay", scenario.toString(), "--store=" + folder);
    assertThat(replay.out() + replay.err()).contains("failed as expected");
    assertThat(explore(worker, options + " --known=" + known).out())
        .contains("nothing new")
        .doesNotContain("WARNING");
    assertThat(explore(worker, options + " --strict").exitCode()).isEqualTo(1);
  }
}
