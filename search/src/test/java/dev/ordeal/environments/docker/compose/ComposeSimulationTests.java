package dev.ordeal.environments.docker.compose;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.LaunchProgress;
import dev.ordeal.environments.compose.ComposeSnapshot;
import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.environments.docker.DockerEnvironment;
import dev.ordeal.environments.docker.cluster.DockerEngine;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioSource;
import dev.ordeal.runner.scenario.ScenarioText;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.search.Deadline;
import dev.ordeal.search.Recheck;
import dev.ordeal.search.explorer.ExplorationSpace;
import dev.ordeal.search.explorer.SystemProbe;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A Compose file in the simulation, held against the same file on Docker. */
@Tag("images")
class ComposeSimulationTests {
  private static final TrialSimulator SIMULATOR = new TrialSimulator();

  @TempDir private static Path folder;
  private static Path project;

  @BeforeAll
  static void find_the_project() throws Exception {
    TestEngine.engine();
    Needs.tool(Prerequisite.COMPOSE, EnvironmentException.class, ComposeFiles::program);
    Needs.jdk25(SimulatorJvm::find);
    project = Path.of(ComposeSimulationTests.class.getResource("meaning").toURI());
  }

  @AfterAll
  static void end_the_worker() {
    SIMULATOR.close();
  }

  private static Trial trial(Path file) {
    return Trial.named("compose")
        .target(Registry.load().target(project.resolve("target.yml").toString()))
        .on(new SimEnvironment())
        .environmentSettings(Map.of("compose", file.toString()))
        .nemesis("none")
        .clients(1)
        .rate(20)
        .timeLimit(Duration.ofSeconds(2))
        .seed(1)
        .store(folder.resolve("runs"));
  }

  private static Trial trial() {
    return trial(project.resolve("compose.yml"));
  }

  private static TrialResult run(Trial trial) throws TrialException {
    return SIMULATOR.store(trial.plan(), TrialListener.NONE);
  }

  private static Path file(String text) throws IOException {
    return Files.writeString(Files.createTempFile(folder, "compose", ".yml"), text);
  }

  @Test
  void the_keys_take_effect_and_the_users_files_stay_as_they_are() throws Exception {
    TrialResult result =
        run(trial().nemesis("kill:store").environmentSettings(Map.of("twice", true)));

    assertThat(result.verdict().status()).isEqualTo(Verdict.Status.VALID);
    assertThat(result.remarks())
        .contains(
            "n1 is store, n2 is watcher-1, n3 is watcher-2; clients talk to store; faults spare check, flaky, hidden, writer");
    assertThat(project.resolve("files/note")).hasContent("original");
  }

  @Test
  @Tag("nightly")
  void docker_passes_the_same_checks() throws Exception {
    assertThat(trial().on(new DockerEnvironment()).run().verdict().status())
        .isEqualTo(Verdict.Status.VALID);
  }

  /** Returns what the probes have seen, from the output of the service {@code report}. */
  private static List<String> seen(String output) {
    return output
        .lines()
        .filter(line -> line.contains("/var/tmp/"))
        .map(line -> line.substring(line.indexOf("/var/tmp/")))
        .toList();
  }

  private static String logOf(TrialResult result) throws IOException {
    return Files.readString(result.run().nodes().resolve("n1/node.log"));
  }

  /** Runs Compose itself, since a trial on Docker rewrites the file. */
  private static String compose(Path file, String... arguments) throws Exception {
    List<String> command =
        new ComposeFiles(List.of(file)).command("ordeal-probes-" + ProcessHandle.current().pid());
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().putAll(DockerEngine.find().endpoint().orElseThrow().variables());
    Process process = builder.start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }

  @Test
  void probes_print_the_same_as_on_docker() throws Exception {
    Path file = project.resolve("probes.yml");
    List<String> real;
    try {
      compose(file, "up", "--detach");
      real = seen(compose(file, "exec", "-T", "report", "grep", "-r", "^", "/var/tmp"));
    } finally {
      compose(file, "down", "--volumes", "--timeout", "0");
    }

    assertThat(real).contains("/var/tmp/plain:ids: 3");
    assertThat(seen(logOf(run(trial(file))))).containsExactlyInAnyOrderElementsOf(real);
  }

  /** Takes a text as Compose's output, which lets Compose 1 do for the keys of later versions. */
  private static Trial printedByCompose(String config) throws Exception {
    Path file = file("services: {report: {image: 'debian:bookworm-slim'}}");
    String digest =
        ResolvedCompose.of(List.of(file)).images(LaunchProgress.NONE).get("report").digest();
    new ComposeSnapshot(
            file.toString(),
            config.replace("./files", project + "/files"),
            Map.of("report", digest),
            Map.of(),
            "",
            List.of())
        .remember();
    return trial(file);
  }

  @Test
  void hooks_run_once_before_the_clients_and_a_config_has_its_owner() throws Exception {
    String config = Files.readString(project.resolve("later.json"));

    assertThat(seen(logOf(run(printedByCompose(config).nemesis("kill")))))
        .containsExactly("/var/tmp/hook:70 hello 550 70:71 710 0:0");
    assertThatThrownBy(() -> run(printedByCompose(config.replace("sleep 9", "echo no; exit 3"))))
        .hasMessageContaining("a post_start command of n1 ended with exit code 3: no");
  }

  private static Path withAgent() throws IOException {
    return file(
        """
        services:
          agent: {image: ordeal/absent, pull_policy: never, privileged: true}
          disks: {image: ordeal/absent, pull_policy: never, volumes: ["/sys:/host:ro"]}
          store:
            image: debian:bookworm-slim
            command: perl /files/store.pl 8080
            volumes: ["%s/files:/files:ro"]
            depends_on: [agent]
            links: ["disks:other"]
        """
            .formatted(project));
  }

  @Test
  void a_refusal_says_how_to_leave_services_out() throws Exception {
    Path file = withAgent();
    String rest = file + ",without:agent,without:disks";

    assertThatThrownBy(() -> trial(file)).hasMessageContaining("test --on sim --compose " + rest);
    assertThat(run(trial(Path.of(rest))).remarks())
        .contains("these services are left out, and no other waits for them: agent, disks");
    assertThatThrownBy(() -> trial(Path.of(file + ",without:agnet")))
        .hasMessageContainingAll("'agnet'", "agent");
  }

  @Test
  @Tag("nightly")
  void docker_leaves_the_same_services_out() throws Exception {
    Trial rest = trial(Path.of(withAgent() + ",without:agent,without:disks"));

    assertThat(rest.on(new DockerEnvironment()).run().verdict().status())
        .isEqualTo(Verdict.Status.VALID);
  }

  @Test
  @Tag("nightly")
  void the_engines_socket_and_a_lack_of_descriptors_are_named() throws Exception {
    TrialResult result =
        run(
            trial(
                file(
                    """
                    services:
                      store:
                        image: debian:bookworm-slim
                        volumes: ["%s/files:/files:ro", "./docker.sock:/var/run/docker.sock"]
                        command:
                          - perl
                          - -MIO::Socket::UNIX
                          - -e
                          - |
                            -S "/run/docker.sock" and !IO::Socket::UNIX->new("/run/docker.sock") and warn $$!;
                            $$n++ while open $$files[$$n], "<&", STDIN;
                            @files = ();
                            exec "echo hard `ulimit -Hn`; exec perl /files/store.pl 8080";
                    """
                        .formatted(project))));

    assertThat(logOf(result)).contains("Connection refused", "hard 65536");
    assertThat(String.join("\n", result.remarks()))
        .contains("refuses every connection", "at most 4096 descriptors");
  }

  @Test
  @Tag("nightly")
  void a_mounted_folder_of_another_user_keeps_its_owner_and_mode() throws Exception {
    Needs.root();
    Path data = Files.createDirectory(folder.resolve("data"));
    Files.setAttribute(data, "unix:uid", 1000);
    Files.setAttribute(data, "unix:mode", 0770);
    Path file =
        file(
            """
            services:
              store:
                image: debian:bookworm-slim
                volumes: ["%s/files:/files:ro", "./data:/data"]
                command: sh -c "ls -dn /data; exec perl /files/store.pl 8080"
            """
                .formatted(project));

    assertThat(logOf(run(trial(file)))).containsPattern("drwxrwx--- \\d+ 1000 0 ");
  }

  /** From its second run on, the health check deletes the registers. */
  @Test
  @Tag("nightly")
  void a_search_finds_the_damage_of_a_health_check_that_its_shortcut_stops() throws Exception {
    Path file =
        file(
            """
            services:
              store:
                image: debian:bookworm-slim
                command: perl /files/store.pl 8080
                volumes: ["%s/files:/files:ro"]
                healthcheck: {test: "mkdir /checked || rm -f /srv/k*", interval: 5s}
            """
                .formatted(project));
    Scenario scenario =
        new Scenario(
                trial(file).environmentSettings(Map.of("shortcuts", true)).plan(),
                List.of(),
                List.of(),
                Optional.empty())
            .withSteps(
                List.of(new WalkStep.Write(List.of("n1")), new WalkStep.Wait(12_000_000_000L)));

    Recheck checked =
        new Recheck.Runner(1, 1, Deadline.after(Duration.ofHours(1), () -> false), SIMULATOR)
            .all(scenario, 1, Optional.empty());

    assertThat(ScenarioTrial.run(scenario, SIMULATOR).verdict().status())
        .isEqualTo(Verdict.Status.VALID);
    assertThat(checked.example().orElseThrow().failure().isWrongAnswer()).isTrue();
  }

  @Test
  void a_stack_without_a_majority_is_not_probed_after_its_roles_are_known() {
    TrialPlan plan = trial().plan();

    assertThat(
            SystemProbe.fits(
                ExplorationSpace.of(
                    plan.target(), plan.workload(), Registry.load().faults(), "all")))
        .isFalse();
  }

  @Test
  void a_power_failure_reaches_files_outside_of_volumes() throws Exception {
    assertThat(
            run(trial().nemesis("power:store").timeLimit(Duration.ofSeconds(8))).verdict().status())
        .isEqualTo(Verdict.Status.INVALID);
  }

  @Test
  void a_scenario_finds_its_project_above_itself_and_says_what_differs() throws Exception {
    Path compose = file("services: {store: {image: 'debian:bookworm-slim'}}");
    String text =
        ScenarioText.of(
                new Scenario(trial(compose).plan(), List.of(), List.of(), Optional.empty()),
                List.of())
            .replace(folder + "/", "");
    Path scenario = Files.createDirectories(folder.resolve("known")).resolve("a.scenario");
    Path changed = file("services: {store: {image: 'debian:bookworm-slim', environment: {A: b}}}");

    assertThat(differences(Files.writeString(scenario, text), Optional.empty())).isEmpty();
    assertThat(differences(scenario, Optional.of(changed.toString())))
        .singleElement()
        .asString()
        .startsWith("NOT the same configuration");
    assertThat(
            differences(
                Files.writeString(scenario, text.replaceFirst("@\\w+", "@0123")), Optional.empty()))
        .singleElement()
        .asString()
        .startsWith("NOT the same images as recorded: store@0123 then");
  }

  private static List<String> differences(Path file, Optional<String> compose) throws Exception {
    Scenario read =
        ScenarioReader.read(
            ScenarioSource.read(file, compose), Registry.load(), new SimEnvironment());
    return ComposeTarget.differences(read.plan().target());
  }

  @Test
  void an_unhealthy_dependency_is_named_with_the_command_for_docker() throws Exception {
    Path compose =
        file(
            """
            services:
              db1:
                image: debian:bookworm-slim
                command: sleep infinity
                healthcheck: {test: "echo no quorum; false", interval: 1s}
              db2:
                image: debian:bookworm-slim
                depends_on: {db1: {condition: service_healthy}}
            """);

    assertThatThrownBy(() -> run(trial(compose)))
        .hasMessageContainingAll(
            "service db2 waits for db1, which is unhealthy: no quorum",
            "test --on docker --compose " + compose);
  }

  /** Returns a trial of one store, and of another service that runs a script. */
  private static Trial beside(String script) throws IOException {
    return trial(
            file(
                """
                services:
                  store:
                    image: debian:bookworm-slim
                    command: perl /files/store.pl 8080
                    volumes: ["%s/files:/files:ro", /srv]
                  other:
                    image: debian:bookworm-slim
                    restart: always
                    command:
                      - sh
                      - -c
                      - |
                        %s
                """
                    .formatted(project, script)))
        .set("client-services", "store");
  }

  @ParameterizedTest
  @CsvSource({"false, INVALID, in stock", "maybe, UNKNOWN, An assertion may be lost"})
  void a_false_or_unreadable_assertion_in_any_container_is_no_pass(
      String condition, Verdict.Status status, String words) throws Exception {
    String line =
        "{'antithesis_assert': {'assert_type': 'always', 'hit': true, 'message': 'in stock', 'condition': %s, 'details': [NaN]}}"
            .formatted(condition)
            .replace('\'', '"');

    Verdict verdict =
        run(beside("echo '" + line + "' >$$ANTITHESIS_SDK_LOCAL_OUTPUT; sleep infinity")).verdict();

    assertThat(verdict.status()).isEqualTo(status);
    assertThat(verdict.reason()).contains(words);
  }

  @Test
  void a_node_that_crashes_at_every_restart_is_not_said_to_have_run() throws Exception {
    Path compose =
        file(
            """
            services:
              store:
                image: debian:bookworm-slim
                restart: always
                command: sh -c 'mkdir /lock && exec perl /files/store.pl 8080'
                volumes: ["%s/files:/files:ro", /srv]
            """
                .formatted(project));

    Verdict verdict =
        run(trial(compose).nemesis("kill:n1@1s+1s").timeLimit(Duration.ofSeconds(3))).verdict();

    assertThat(verdict.reason()).contains("n1 crashed and restarted").doesNotContain("ran and");
  }

  @Test
  @Tag("nightly")
  void a_restart_policy_hides_no_crash_loop() throws Exception {
    TrialResult result =
        run(
            beside("mkdir /lock && sleep infinity; sleep 3; false")
                .nemesis("kill:other@1s+1s")
                .timeLimit(Duration.ofSeconds(8)));

    assertThat(result.verdict().status()).isNotEqualTo(Verdict.Status.VALID);
    assertThat(result.remarks())
        .anyMatch(remark -> remark.startsWith("other ended by itself and was restarted"));
  }

  @Test
  @Tag("nightly")
  void an_upgrade_replaces_the_image_and_keeps_the_volumes() throws Exception {
    Path recipe = Files.createDirectories(folder.resolve("next"));
    Files.writeString(
        recipe.resolve("Dockerfile"), "FROM debian:bookworm-slim\nENV VERSION=second\n");
    String next =
        ResolvedCompose.of(List.of(file("services: {next: {build: next}}")))
            .images(LaunchProgress.NONE)
            .get("next")
            .digest();
    TrialResult result =
        run(
            beside("echo version $$VERSION; sleep infinity")
                .set("upgrade-to", next)
                .nemesis("walk:8,kill,action:upgrade")
                .timeLimit(Duration.ofMinutes(10)));

    assertThat(result.verdict().status()).isEqualTo(Verdict.Status.VALID);
    assertThat(result.run().nodes().resolve("n1/node.log"))
        .content(UTF_8)
        .contains("version second");
  }

  @Test
  void a_refusal_comes_before_any_image_is_looked_for() throws Exception {
    Path compose =
        file("services: {db: {image: ordeal/absent, pull_policy: never, privileged: true}}");

    assertThatThrownBy(() -> trial(compose))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll(
            "service db has 'privileged'", "test --on docker --compose " + compose + " --target ");
  }
}
