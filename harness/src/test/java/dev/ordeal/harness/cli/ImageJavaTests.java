package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.docker.compose.TestEngine;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.environments.simulated.jvm.ImageJava;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs Java programs in a container, in the JVM simulator and on the container's own JVM. */
@Tag("images")
class ImageJavaTests {
  private static final String PROGRAM = "java " + ImageProgram.class.getName();
  private static final String ASK = "bash -c 'grep kept </dev/tcp/app/7000'";

  @AutoClose private static final TrialSimulator SIMULATOR = new TrialSimulator();

  /** After a failure, the runs in it have the steps of two runs that differ. */
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  /** A path that both the machine and the container have. */
  @TempDir private Path both;

  private record Run(List<String> lines, TrialResult result) {}

  @BeforeAll
  static void find_the_tools() {
    TestEngine.engine();
    Needs.jdk25(SimulatorJvm::find);
  }

  private Path stack(String script, String tests) throws Exception {
    Path jdk = SimulatorJvm.find().java().getParent().getParent();
    Path app = folder.resolve("app");
    Path classes =
        Files.createDirectories(app.resolve(getClass().getPackageName().replace('.', '/')));
    Path compiled = Path.of(getClass().getResource("FileProbe.class").toURI()).getParent();
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(compiled, "{FileProbe,ImageProgram}*")) {
      for (Path file : files) {
        Files.copy(file, classes.resolve(file.getFileName()));
      }
    }
    Files.createSymbolicLink(app.resolve("leak"), both.resolve("machine"));
    Files.writeString(app.resolve("entry"), "mkdir -p %s\n%s\n".formatted(both, script));
    Files.writeString(app.resolve("tests"), tests);
    Files.writeString(
        folder.resolve("Dockerfile"),
        "FROM debian:bookworm-slim\nRUN ln -s /jdk/bin/java /usr/bin/ && chmod 777 /\n");
    return Files.writeString(
        folder.resolve("compose.yml"),
        """
        services:
          app:
            build: .
            user: daemon
            command: sh /app/entry
            restart: always
            environment: [CLASSPATH=/app]
            volumes: ['./app:/app:ro', '%s:/jdk:ro', '%s:%<s:ro']
        """
            .formatted(jdk, jdk.resolve("lib/security/cacerts").toRealPath()));
  }

  private Path script(String lines) throws Exception {
    return stack(
        lines + "\ntouch /tmp/done; exec sleep infinity",
        "until [ -e /tmp/done ]; do sleep 1; done");
  }

  private Run run(Path compose, ImageJava mode) throws Exception {
    return run(compose, mode, "pause app");
  }

  /** Fails with the first step that differs, if a second run of the seed is not like the first. */
  private Run runTwice(Path compose) throws Exception {
    return run(compose, ImageJava.HOSTED, "pause app", Map.of(SimEnvironment.TWICE, true));
  }

  private Run run(Path compose, ImageJava mode, String steps) throws Exception {
    return run(compose, mode, steps, Map.of());
  }

  private Run run(Path compose, ImageJava mode, String steps, Map<String, Object> settings)
      throws Exception {
    String text =
        """
        target test-commands compose="%s" services="app" client-services="app" tests="app: sh /app/tests"
        workload test-commands
        world imageJava="%s"
        nodes 1
        %s
        """
            .formatted(compose, mode, steps);
    Scenario read = ScenarioReader.read(text, Registry.load(), new SimEnvironment());
    TrialResult result =
        ScenarioTrial.store(
            read.with(
                read.plan()
                    .change()
                    .environmentSettings(settings)
                    .store(folder.resolve("runs"))
                    .plan()),
            SIMULATOR,
            TrialListener.NONE);
    List<String> log =
        Files.readAllLines(result.run().nodes().resolve("n1").resolve(Deployment.NODE_LOG));
    assertThat(result.verdict().status())
        .as("%s %s", result, log)
        .isNotEqualTo(Verdict.Status.INVALID);
    return new Run(
        log.stream()
            .filter(line -> line.contains(" > "))
            .map(line -> line.split(" > ", 2)[1])
            .toList(),
        result);
  }

  @Test
  void each_file_api_answers_as_on_the_own_jvm_and_none_reaches_the_machine() throws Exception {
    List<Path> planted = List.of(both.resolve("machine"), both.resolve("both"));
    for (Path file : planted) {
      Files.writeString(file, "of the machine");
    }
    String stamp = "unix:ctime,mode,size";
    Map<String, Object> before = Files.readAttributes(planted.get(1), stamp);
    Path compose =
        script(
            """
            printf container >%1$s/both
            echo piped | java %2$s %1$s
            echo "> exit $?, $(stat -c '%%s %%a %%U' %1$s/both) $(cat %1$s/both)"
            """
                .formatted(both, FileProbe.class.getName()));

    Run hosted = runTwice(compose);

    assertThat(hosted.result().remarks())
        .anyMatch(note -> note.contains("FileProbe ran on JDK 25"));
    assertThat(hosted.lines())
        .doesNotContain("trusted: 0")
        .contains("ctime was set: false")
        .endsWith("exit 7, 10 744 daemon abxyzimaps")
        .containsExactlyElementsOf(run(compose, ImageJava.OWN).lines());
    try (Stream<Path> left = Files.list(both)) {
      assertThat(left).containsExactlyInAnyOrderElementsOf(planted);
    }
    assertThat(Files.readAttributes(planted.get(1), stamp)).isEqualTo(before);
    assertThat(runTwice(compose).result().trace()).isEqualTo(hosted.result().trace());
  }

  @Test
  void a_name_is_cached_for_thirty_seconds_and_then_fails_with_the_name_server() throws Exception {
    List<String> lines =
        run(script(PROGRAM + " names & sleep 1"), ImageJava.HOSTED, "fail-dns app\nwait 60s")
            .lines();

    assertThat(lines).startsWith("hosted: true");
    assertThat(lines.indexOf("app: Temporary failure in name resolution")).isEqualTo(31);
  }

  @Test
  void signals_end_it_like_a_process_and_free_its_port() throws Exception {
    Path compose =
        script(
            """
            for signal in TERM KILL USR1; do
              %s none & sleep 1
              echo "> $(%s)"; kill -$signal $!; wait $!; echo "> $?"
            done\
            """
                .formatted(PROGRAM, ASK));

    assertThat(String.join(" ", run(compose, ImageJava.HOSTED).lines()))
        .isEqualTo("hosted: true kept hook 143 hosted: true kept 137 hosted: true kept 138");
  }

  @ParameterizedTest
  @Tag("nightly")
  @CsvSource({
    "child, '', starts the child process touch",
    "library, '', native library libsyslookup.so",
    "preferences, '', getUserRoot",
    "heap, '', dumpHeap",
    "socket, '', Unix domain socket",
    "image, '', ImageIO.setUseCache",
    "close, '', closes a standard stream",
    "removed, '', NoSuchMethodError: gone",
    "options, --enable-preview, option --enable-preview",
    "options, '-agentlib:jdwp=transport=dt_socket,server=y,suspend=n', agent -agentlib:jdwp"
  })
  void a_program_that_does_not_fit_runs_once_on_its_own_jvm(
      String program, String option, String why) throws Exception {
    Run run =
        run(
            script("JDK_JAVA_OPTIONS=%s %s %s %s/new".formatted(option, PROGRAM, program, both)),
            ImageJava.HOSTED);

    assertThat(run.lines()).containsOnlyOnce("hosted: false").doesNotContain("hosted: true");
    assertThat(run.result().remarks())
        .filteredOn(note -> note.contains("ImageProgram"))
        .singleElement()
        .asString()
        .contains(why);
    assertThat(both).isEmptyDirectory();
  }

  @Test
  @Tag("nightly")
  void an_own_jvm_gets_the_first_compiler_unless_its_flags_decide() throws Exception {
    Path compose =
        script(
            """
            %1$s options
            JAVA_TOOL_OPTIONS='-Xint -Xshare:auto' %1$s options\
            """
                .formatted(PROGRAM));

    List<String> options =
        run(compose, ImageJava.TUNED).lines().stream()
            .filter(line -> line.startsWith("["))
            .toList();

    assertThat(options.get(0)).contains("TieredStopAtLevel=1");
    assertThat(options.get(1)).isEqualTo("[-Xint, -Xshare:auto]");
  }

  @ParameterizedTest
  @Tag("nightly")
  @CsvSource({
    "none, false, 0, also passed a short run on the image's own JVM",
    "always, false, 1, app does not recover",
    "always, true, 1, failed on JDK 25 and on the image's own JVM",
    "hosted, false, 0, had another verdict on JDK 25",
    "own, false, 1, had another verdict on JDK 25"
  })
  void the_own_jvm_decides_a_search(String flaw, boolean asksForHosted, int exitCode, String note)
      throws Exception {
    List<String> words =
        new ArrayList<>(
            List.of(
                "explore",
                "--compose=" + stack("exec " + PROGRAM + " " + flaw, "sleep 1; " + ASK),
                "--set=tests=app: sh /app/tests",
                "--set=recovery-limit=5s",
                "--nemesis=kill",
                "--seed=1",
                "--seeds=2",
                "--stop-after=1",
                "--threads=1",
                "--store=" + folder.resolve("runs")));
    if (asksForHosted) {
      words.add("--set=imageJava=hosted");
    }

    Result result = Result.inOwnJvm(Map.of(), words.toArray(String[]::new));

    assertThat(result.exitCode()).as("%s", result).isEqualTo(exitCode);
    assertThat(result.out()).contains(note);
    if (exitCode == ExitCode.INVALID) {
      String scenario = Files.readString(folder.resolve("runs/explore/latest/shrunk.scenario"));
      assertThat(scenario.contains("imageJava=\"hosted\"")).as(scenario).isEqualTo(asksForHosted);
    }
  }
}
