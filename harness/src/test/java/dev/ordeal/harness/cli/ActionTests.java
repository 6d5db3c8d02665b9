package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.environment.docker.TestEngine;
import dev.ordeal.report.search.SearchRecord;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Runs the script of the GitHub Action as a runner does, with the real command. */
class ActionTests {
  private static final Path ACTION = Path.of("..", "action.yml");

  @TempDir private Path directory;

  /** Puts a launcher where the action expects it, which needs no build. */
  @BeforeEach
  void launcher() throws IOException {
    Path ordeal = Files.createFile(directory.resolve("ordeal"));
    Files.writeString(
        ordeal,
        """
        #!/bin/sh
        exec '%s/bin/java' -XX:TieredStopAtLevel=1 -cp '%s' %s "$@"
        """
            .formatted(
                System.getProperty("java.home"),
                System.getProperty("java.class.path"),
                Ordeal.class.getName()));
    Files.setPosixFilePermissions(ordeal, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private static List<Map<?, ?>> steps() throws IOException {
    Map<?, ?> action =
        (Map<?, ?>)
            new Load(LoadSettings.builder().build()).loadFromString(Files.readString(ACTION));
    return ((List<?>) ((Map<?, ?>) action.get("runs")).get("steps"))
        .stream().<Map<?, ?>>map(step -> (Map<?, ?>) step).toList();
  }

  private int run(String test, String check) throws Exception {
    return run(test, check, "");
  }

  private int run(String test, String check, String nightly) throws Exception {
    String script =
        steps().stream()
            .filter(step -> step.containsKey("run"))
            .map(step -> step.get("run").toString())
            .findFirst()
            .orElseThrow();
    ProcessBuilder shell =
        new ProcessBuilder("bash", "--noprofile", "--norc", "-eo", "pipefail", "-c", script)
            .directory(directory.toFile())
            .redirectErrorStream(true);
    shell
        .environment()
        .putAll(
            Map.of(
                "TEST",
                test,
                "CHECK",
                check,
                "NIGHTLY",
                nightly,
                "RESULTS",
                directory.resolve("results").toString(),
                "GITHUB_ACTION_PATH",
                directory.toString(),
                "GITHUB_STEP_SUMMARY",
                directory.resolve("summary.md").toString()));
    Process process = shell.start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    int status = process.waitFor();
    System.out.println(output);
    return status;
  }

  @Test
  void a_history_is_checked_and_its_report_kept() throws Exception {
    Files.writeString(
        directory.resolve("my history.csv"),
        """
        client,f,value,start_ms,end_ms
        a,write,1,1000,2000
        b,read,2,3000,4000
        """);

    assertThat(run("", "--model register 'my history.csv'")).isEqualTo(1);

    assertThat(directory.resolve("results/report.html")).content(UTF_8).contains("never written");
    assertThat(directory.resolve("summary.md"))
        .content(UTF_8)
        .contains("invalid: Value never written");
  }

  @Test
  @Tag("commands")
  void a_trial_is_run_and_its_run_kept() throws Exception {
    assertThat(run("--on sim --time-limit 2s --seed 1 --name $(id)", "")).isEqualTo(254);
    assertThat(run("--on sim --time-limit 2s --seed 1 --name ci", "")).isZero();

    assertThat(directory.resolve("results/ci/latest/report.html")).exists();
    assertThat(directory.resolve("summary.md")).content(UTF_8).contains("valid: Linearizable");
  }

  @Test
  @Tag("commands")
  void a_night_searches_and_writes_its_summary_once() throws Exception {
    Files.writeString(
        directory.resolve("n.yml"),
        "budget: 1h\nsearches: [{nodes: 3, nemesis: walk, seeds: 1}]\n");

    assertThat(run("", "", "n.yml --seed 1")).isZero();
    assertThat(directory.resolve("results/searches/latest/index.html")).exists();
    assertThat(directory.resolve("summary.md"))
        .content(UTF_8)
        .containsOnlyOnce("no failure in 1 trial");
  }

  @Test
  @Tag("commands")
  @Tag("nightly")
  void the_summary_of_a_stack_begins_with_its_table_and_its_pages_name_services() throws Exception {
    TestEngine.engine();
    Needs.jdk25(SimulatorJvm::find);
    Path compose = Path.of("../samples/recovery/compose.yml").toRealPath();
    Files.writeString(
        directory.resolve("n.yml"),
        """
        budget: 1h
        searches: [{compose: '%s', seeds: 1, threads: 1, set: {recovery-limit: 4s}}]
        """
            .formatted(compose));

    assertThat(run("", "", "n.yml --seed 1")).isEqualTo(1);

    List<String> summary = Files.readAllLines(directory.resolve("summary.md"));
    assertThat(summary.get(4)).startsWith("| service | kill |");
    assertThat(summary.get(6)).startsWith("| counter | NEVER |");
    Path folder = directory.resolve("results/searches/latest").toRealPath();
    SearchRecord search = SearchRecord.read(folder).orElseThrow();
    assertThat(search.connections())
        .map(each -> each.from() + " " + each.to())
        .containsExactlyInAnyOrder("tests web", "web counter");
    assertThat(folder.resolve("index.html"))
        .content(UTF_8)
        .containsPattern("Search of .*compose.yml")
        .contains("web → counter");
    assertThat(folder.resolve(search.failures().get(0).run()).resolve("report.md"))
        .content(UTF_8)
        .contains("Kill counter", "run tests failed")
        .doesNotContain("process 0")
        .doesNotContainPattern("\\bn\\d\\b(?! is )");
  }

  @Test
  void the_job_keeps_its_jdk_and_its_settings() throws Exception {
    Map<?, ?> jdk = steps().get(0);
    Map<?, ?> inputs = (Map<?, ?>) jdk.get("with");

    assertThat(inputs.get("set-default")).isEqualTo(false);
    assertThat(inputs.get("overwrite-settings")).isEqualTo(false);
    assertThat(((Map<?, ?>) steps().get(1).get("env")).get("JAVA_HOME"))
        .isEqualTo("${{ steps." + jdk.get("id") + ".outputs.path }}");
  }

  @Test
  void it_runs_on_the_jdk_that_simulations_need() throws Exception {
    assertThat(((Map<?, ?>) steps().get(0).get("with")).get("java-version")).isEqualTo(25);
  }

  @Test
  void other_actions_are_pinned_by_commit() throws Exception {
    assertThat(steps().stream().filter(step -> step.containsKey("uses")))
        .allSatisfy(
            step ->
                assertThat(step.get("uses").toString()).matches("actions/[a-z-]+@[0-9a-f]{40}"));
  }
}
