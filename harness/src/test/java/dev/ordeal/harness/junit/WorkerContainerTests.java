package dev.ordeal.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environments.docker.compose.TestEngine;
import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.runner.scenario.ScenarioText;
import dev.ordeal.simulator.Architecture;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.targetapi.installed.CommandResult;
import dev.ordeal.testing.Needs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.example.containers.BindExamples;
import org.example.containers.ContainerExamples;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands and tests on a machine that has no JDK 25. */
@Tag("junit")
@Timeout(900)
class WorkerContainerTests {
  private static final String NOTICE = "simulating in a container";
  private static final String BINDS = BindExamples.class.getName();
  private static final Path PLANTED = Path.of("../support/planted").toAbsolutePath().normalize();

  @TempDir private static Path jdks;
  @TempDir private Path directory;
  @TempDir private Path elsewhere;
  private final Map<String, String> variables = new HashMap<>();

  /** A JDK finds its home by the real paths of these two files, so the others can be links. */
  @BeforeAll
  static void installJdkWithoutNeighbours() throws Exception {
    run(
        "sh",
        "-ec",
        "cp -rs $0 $1; rm -f $1/release; for f in bin/java lib/server/libjvm.so; do cp --remove-destination $0/$f $1/$f; done",
        Path.of(System.getProperty("java.home")).toRealPath().toString(),
        jdks + "/jdk");
  }

  /** JUnit would warn of each link. */
  @AfterAll
  static void removeJdk() throws Exception {
    run("rm", "-r", jdks + "/jdk");
  }

  @AfterEach
  void removeVolume() throws Exception {
    if (Files.exists(elsewhere.resolve("ordeal/image-indexes"))) {
      assertThat(project().ordeal("clean")).contains("removed the volume of unpacked images");
    }
  }

  private static String run(String... command) throws IOException {
    return String.join(
        "\n", CommandResult.of(new ProcessBuilder(command), Duration.ofMinutes(10)).linesOrThrow());
  }

  private static void needEngine() throws IOException {
    TestEngine.engine();
    Needs.root();
    run("../.ci/engine", "up");
  }

  private UserProject project() {
    return new UserProject(
        directory,
        ClassPath.ofThisProgram().files(),
        java -> {
          java.command().set(0, jdks + "/jdk/bin/java");
          java.environment().keySet().removeIf(name -> name.matches("ORDEAL_JDK25|JAVA_HOME_25.*"));
          java.environment().put("XDG_CACHE_HOME", elsewhere.toString());
          java.environment().putAll(variables);
          return java;
        });
  }

  private static String[] plantedTrial() {
    return "test --on sim --seed 1 --nemesis walk:1,kill --compose %s/compose.yml --target %<s/target.yml"
        .formatted(PLANTED)
        .split(" ", -1);
  }

  @Test
  void without_docker_too_a_test_fails_with_the_remedy_or_is_skipped() throws Exception {
    variables.put("PATH", elsewhere.toString());
    assertThat(project().test(BINDS))
        .containsPattern("FAILED .*needs JDK 25 .* install Docker. To skip");
    assertThat(project().test(BINDS, "-Dordeal.skipIfUnsupported=true"))
        .contains("reads_the_folder(World) ABORTED");
  }

  /** Under Rosetta, the launcher's JVM has another processor than Docker's engine. */
  @Test
  void a_scenario_belongs_to_the_processor_of_the_engine() throws Exception {
    TestEngine.engine();
    Architecture engine = Architecture.current().orElseThrow();
    Architecture launcher = engine == Architecture.AMD64 ? Architecture.ARM64 : Architecture.AMD64;
    variables.put("JAVA_TOOL_OPTIONS", "-Dos.arch=" + launcher.machine());

    assertThat(project().ordeal("explore", "--plant=M09", "--seed=1", "--threads=1", "--store=."))
        .endsWith("exit 1");
    String scenario = Files.readString(directory.resolve("latest/shrunk.scenario"));
    assertThat(ScenarioText.processor(scenario).orElse(Architecture.AMD64)).isEqualTo(engine);
  }

  @Test
  @Tag("nightly")
  void a_planted_failure_is_found_with_the_same_trace_as_outside() throws Exception {
    Needs.jdk25(SimulatorJvm::find);
    needEngine();
    variables.putAll(Map.of("VARIANT", "planted", "PLANT", "yes"));
    String inside = project().ordeal(plantedTrial());
    assertThat(inside).containsOnlyOnce(NOTICE).contains("Lost write").endsWith("exit 1");
    assertThat(elsewhere.resolve("ordeal/images")).doesNotExist();
    assertThat(project().ordeal("explain", inside.replaceFirst("(?s).*\nin (\\S+).*", "$1")))
        .endsWith("exit 0");

    variables.put(
        SimulatorJvm.VARIABLE, SimulatorJvm.find().java().getParent().getParent().toString());
    assertThat(project().ordeal(plantedTrial()))
        .doesNotContain(NOTICE)
        .contains(
            inside.lines().filter(line -> line.startsWith("trace ")).findFirst().orElseThrow());

    variables.remove(SimulatorJvm.VARIABLE);
    variables.putAll(Map.of("VARIANT", "correct", "PLANT", ""));
    assertThat(project().ordeal(plantedTrial())).contains(NOTICE).endsWith("exit 0");
  }

  @Test
  @Tag("nightly")
  void a_test_gets_built_images_and_folders_from_outside_its_project() throws Exception {
    needEngine();
    Path bound = Files.createDirectory(elsewhere.resolve("with a, comma"));
    Files.writeString(bound.resolve("note"), "from outside");
    assertThat(project().test(BINDS, "-Dbound=" + bound))
        .containsOnlyOnce(NOTICE)
        .contains("reads_the_folder(World) SUCCESSFUL");
    assertThat(project().test(ContainerExamples.class.getName() + "#builds_its_image"))
        .contains("builds_its_image(World) SUCCESSFUL");
  }

  @Test
  @Tag("nightly")
  void the_container_takes_a_debugger_is_confined_and_ends_with_a_killed_launcher()
      throws Exception {
    needEngine();
    Process launcher =
        project().start(Map.of(), List.of("-Dordeal.debug=0", UserProject.class.getName(), BINDS));
    try {
      String line =
          launcher
              .inputReader(StandardCharsets.UTF_8)
              .lines()
              .filter(each -> each.startsWith("Listening for transport"))
              .findFirst()
              .orElseThrow();
      try (Socket debugger =
          new Socket(
              InetAddress.getLoopbackAddress(), Integer.parseInt(line.replaceAll(".* ", "")))) {
        byte[] handshake = "JDWP-Handshake".getBytes(StandardCharsets.UTF_8);
        debugger.getOutputStream().write(handshake);
        assertThat(debugger.getInputStream().readNBytes(handshake.length)).isEqualTo(handshake);

        String id = container();
        assertThat(run("docker", "exec", id, "ls", "/sys/class/net"))
            .contains("lo")
            .doesNotContain("eth");
        assertThat(run("docker", "exec", id, "cat", "/proc/1/status"))
            .contains("CapBnd:\t0000000000000000", "NoNewPrivs:\t1");
        assertThat(
                run(
                        "docker",
                        "inspect",
                        "--format={{range .Mounts}}{{if .RW}}{{println .Destination}}{{end}}{{end}}",
                        id)
                    .lines())
            .contains(elsewhere + "/ordeal")
            .isSubsetOf(
                elsewhere + "/ordeal",
                directory + "/target/ordeal",
                "/var/ordeal/tmp",
                "/var/ordeal/images");
        assertThatThrownBy(() -> run("docker", "exec", id, "touch", directory + "/new"))
            .hasMessageContaining("Read-only");
        launcher.destroyForcibly();
        while (!container().isEmpty()) {
          Thread.sleep(200);
        }
      }
    } finally {
      launcher.destroyForcibly();
    }
  }

  private String container() throws IOException {
    return run("docker", "ps", "--all", "--quiet", "--filter=volume=" + elsewhere + "/ordeal");
  }
}
