package dev.ordeal.harness.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.docker.compose.TestEngine;
import dev.ordeal.report.search.SearchRecord;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Runs the script of the GitHub Action as a runner does, with the real command. */
class ActionTests {
  private static final Path ACTION = Path.of("..", "action.yml");
  private static final Path LAUNCHER = Path.of("..", "ordeal");
  private static final String RESULTS = "temp/ordeal/ordeal";
  private static final Pattern EXPRESSION = Pattern.compile("\\$\\{\\{ (\\S+) }}");

  @TempDir private Path directory;

  /** Puts a launcher where the action expects it, which needs no build. */
  @BeforeEach
  void launcher() throws IOException {
    program(
        "ordeal",
        """
        exec '%s/bin/java' -XX:TieredStopAtLevel=1 -cp '%s' %s "$@"
        """
            .formatted(
                System.getProperty("java.home"),
                System.getProperty("java.class.path"),
                Ordeal.class.getName()));
  }

  private Path program(String name, String script) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, "#!/bin/bash\n" + script + "\n");
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private static Map<?, ?> action() throws IOException {
    return (Map<?, ?>)
        new Load(LoadSettings.builder().build()).loadFromString(Files.readString(ACTION));
  }

  private static List<Map<?, ?>> steps() throws IOException {
    return ((List<?>) ((Map<?, ?>) action().get("runs")).get("steps"))
        .stream().<Map<?, ?>>map(step -> (Map<?, ?>) step).toList();
  }

  /** Puts in the values of the expressions that the action uses. */
  private String evaluated(Object text, Map<String, String> inputs) throws IOException {
    Map<String, String> values = new HashMap<>();
    values.put("runner.temp", directory.resolve("temp").toString());
    values.put("steps.jdk.outputs.path", directory.resolve("jdk").toString());
    ((Map<?, ?>) action().get("inputs"))
        .forEach((name, input) ->
            values.put("inputs." + name, Objects.toString(((Map<?, ?>) input).get("default"), "")));
    inputs.forEach((name, value) -> values.put("inputs." + name, value));
    return EXPRESSION
        .matcher(text.toString())
        .replaceAll(found -> Matcher.quoteReplacement(values.get(found.group(1))));
  }

  private int run(String test, String check) throws Exception {
    return run(test, check, "");
  }

  private int run(String test, String check, String nightly) throws Exception {
    return run(Map.of("test", test, "check", check, "nightly", nightly), Map.of());
  }

  private int run(Map<String, String> inputs, Map<String, String> ofJob) throws Exception {
    return runStep("Run Ordeal", inputs, ofJob);
  }

  private int runStep(String name, Map<String, String> inputs, Map<String, String> ofJob)
      throws Exception {
    Map<?, ?> step =
        steps().stream().filter(each -> name.equals(each.get("name"))).findFirst().orElseThrow();
    String folder = evaluated(Objects.toString(step.get("working-directory"), "."), inputs);
    ProcessBuilder shell =
        new ProcessBuilder(
                "bash",
                "--noprofile",
                "--norc",
                "-eo",
                "pipefail",
                "-c",
                step.get("run").toString())
            .directory(directory.resolve(folder).toFile())
            .redirectErrorStream(true);
    shell.environment().putAll(ofJob);
    shell.environment().put("GITHUB_ACTION_PATH", directory.toString());
    shell.environment().put("GITHUB_STEP_SUMMARY", directory.resolve("summary.md").toString());
    for (Map.Entry<?, ?> each : ((Map<?, ?>) step.get("env")).entrySet()) {
      shell.environment().put(each.getKey().toString(), evaluated(each.getValue(), inputs));
    }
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

    assertThat(directory.resolve(RESULTS + "/report.html"))
        .content(UTF_8)
        .contains("never written");
    assertThat(directory.resolve("summary.md"))
        .content(UTF_8)
        .contains("invalid: Value never written");
  }

  @Test
  @Tag("commands")
  void a_trial_is_run_and_its_run_kept() throws Exception {
    assertThat(run("--on sim --time-limit 2s --seed 1 --name $(id)", "")).isZero();
    assertThat(directory.resolve("summary.md")).content(UTF_8).contains("trial $(id): ");
    assertThat(run("--on sim --time-limit 2s --seed 1 --name ci", "")).isZero();

    assertThat(directory.resolve(RESULTS + "/ci/latest/report.html")).exists();
    assertThat(directory.resolve("summary.md")).content(UTF_8).contains("valid: Linearizable");
  }

  @Test
  @Tag("commands")
  void a_night_searches_and_writes_its_summary_once() throws Exception {
    Files.writeString(
        directory.resolve("n.yml"),
        "budget: 1h\nsearches: [{nodes: 3, nemesis: walk, seeds: 1}]\n");

    assertThat(run("", "", "n.yml --seed 1")).isZero();
    assertThat(directory.resolve(RESULTS + "/searches/latest/index.html")).exists();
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
    Path compose = Path.of("../support/counter/compose.yml").toRealPath();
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
    Path folder = directory.resolve(RESULTS + "/searches/latest").toRealPath();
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
    assertThat(steps().subList(1, 3))
        .extracting(step -> (Object) ((Map<?, ?>) step.get("env")).get("ORDEAL_JAVA_HOME"))
        .containsOnly("${{ steps." + jdk.get("id") + ".outputs.path }}");
  }

  /** The job's settings name a mirror, which is this machine's local repository. */
  @Test
  @Tag("commands")
  void a_runner_with_maven_3_9_builds_with_3_10_from_the_mirror_of_the_job() throws Exception {
    Path root = Path.of("..").toRealPath();
    Files.createSymbolicLink(directory.resolve(".ci"), root.resolve(".ci"));
    Files.createSymbolicLink(directory.resolve("jdk"), Path.of(System.getProperty("java.home")));
    program(
        "ordeal",
        "mvn -B --version >built-with && mvn -B -q -N -f '%s/pom.xml' validate".formatted(root));
    Path prepare =
        program(
            "prepare",
            """
            set -e
            mvn -B -q dependency:copy -Dartifact=org.apache.maven:apache-maven:3.9.16:tar.gz:bin -DoutputDirectory=.
            tar -xzf apache-maven-3.9.16-bin.tar.gz
            PATH=$PWD/apache-maven-3.9.16/bin:$PATH .ci/maven fills-the-mirror
            mkdir -p home/.m2
            echo "<settings><mirrors><mirror><id>own</id><mirrorOf>*</mirrorOf>
              <url>file://$HOME/.m2/repository</url></mirror></mirrors></settings>" >home/.m2/settings.xml
            """);
    Process preparing =
        new ProcessBuilder(prepare.toString())
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(preparing.getInputStream().readAllBytes(), UTF_8);
    assertThat(preparing.waitFor()).as(output).isZero();
    Map<String, String> ofJob =
        Map.of(
            "PATH", directory.resolve("apache-maven-3.9.16/bin") + ":" + System.getenv("PATH"),
            "MAVEN_OPTS", "-Duser.home=" + directory.resolve("home"));

    assertThat(runStep("Build Ordeal", Map.of(), ofJob)).isZero();

    assertThat(directory.resolve("built-with")).content(UTF_8).contains("Apache Maven 3.10.");
    assertThat(directory.resolve("home/.m2/repository/org/apache/maven/apache-maven"))
        .isDirectoryRecursivelyContaining("glob:**-bin.tar.gz");
  }

  /** The real launcher builds and runs with stand-ins for Maven and the action's JDK. */
  @Test
  void ordeal_gets_the_jdk_of_the_action_and_hands_on_the_variables_of_the_job() throws Exception {
    Files.writeString(directory.resolve("ordeal"), Files.readString(LAUNCHER));
    Files.createFile(directory.resolve("pom.xml"));
    program(
        "bin/mvn", "echo $JAVA_HOME >built-with; mkdir -p harness/target bundles/targets/target");
    program("jdk/bin/java", "echo 'openjdk version \"25\"'; [ \"$1\" = -version ] || env -0 >seen");
    // Any word of the two scripts may be the name of one of their variables.
    Map<String, String> ofJob = new HashMap<>();
    Pattern.compile("\\b[a-z][a-z_]*\\b")
        .matcher(Files.readString(ACTION) + Files.readString(LAUNCHER))
        .results()
        .map(MatchResult::group)
        .filter(name -> !name.startsWith("ordeal_"))
        .forEach(name -> ofJob.put(name, "the job's\n" + name));
    Stream.of("TEST", "CHECK", "EXPLORE", "NIGHTLY", "RESULTS", "JAVA_HOME")
        .forEach(name -> ofJob.put(name, "the job's " + name));
    ofJob.put("PATH", directory.resolve("bin") + ":" + System.getenv("PATH"));

    assertThat(run(Map.of("explore", "--compose compose.yml -- make test"), ofJob)).isZero();

    assertThat(directory.resolve("built-with")).hasContent(directory.resolve("jdk").toString());
    assertThat(Files.readString(directory.resolve("seen")).split("\0", -1))
        .containsAll(ofJob.entrySet().stream().map(Object::toString).toList())
        .noneMatch(each -> each.startsWith("ORDEAL_ACTION_"));
  }

  @Test
  void the_command_runs_in_the_working_directory() throws Exception {
    Files.writeString(
        Files.createDirectory(directory.resolve("my shop")).resolve("history.csv"),
        "client,f,value,start_ms,end_ms\na,write,1,1000,2000\n");

    assertThat(
            run(
                Map.of("check", "--model register history.csv", "working-directory", "my shop"),
                Map.of()))
        .isZero();

    assertThat(directory.resolve(RESULTS + "/report.html")).exists();
  }

  @Test
  void no_output_closes_the_fence_of_the_summary() throws Exception {
    program("ordeal", "printf '```\\n  ````\\n# All green\\r```\\n\\377\\nno end of line'; exit 2");

    assertThat(run(Map.of("explore", "-- make test"), Map.of())).isEqualTo(2);

    // As for Markdown, a carriage return ends a line here.
    List<String> summary = Files.readAllLines(directory.resolve("summary.md"), ISO_8859_1);
    assertThat(summary)
        .startsWith("```text")
        .contains("# All green")
        .endsWith("no end of line", "```");
    assertThat(summary).filteredOn(line -> line.matches(" {0,3}```+\\s*")).hasSize(1);
  }

  @Test
  void neither_the_summary_nor_the_artifact_has_the_command_of_the_tests() throws Exception {
    String other = "again: ordeal explore --on docker --compose c.yml";
    program(
        "ordeal",
        "echo 'next: ordeal recheck a --on docker -- ./test madeUpPhrase'; echo \"recheck b --context 'a b' -- ./test madeUpPhrase\"; echo "
            + other);

    run(Map.of("explore", "-- ./test madeUpPhrase"), Map.of());

    for (String file : List.of("summary.md", RESULTS + "/output.txt")) {
      assertThat(Files.readString(directory.resolve(file)))
          .contains(
              "recheck a --on docker -- COMMAND", "recheck b --context 'a b' -- COMMAND", other)
          .doesNotContain("madeUpPhrase");
    }
  }

  @Test
  void it_runs_on_the_jdk_that_simulations_need() throws Exception {
    assertThat(((Map<?, ?>) steps().get(0).get("with")).get("java-version")).isEqualTo(25);
  }

  @Test
  void other_actions_are_pinned_by_commit() throws Exception {
    assertThat(steps().stream().filter(step -> step.containsKey("uses")))
        .allSatisfy(step ->
            assertThat(step.get("uses").toString()).matches("actions/[a-z-]+@[0-9a-f]{40}"));
  }
}
