package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.ObservedViolation;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.target.Violation;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Failure;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.simulator.LinuxProgram;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A simulated Linux program that fails without any fault is not blamed. */
@Tag("commands")
class FailingWithoutFaultsTests {
  private static final String CLIENT =
      """
      port: 8080
      http:
        read: {request: "GET /${key}", absent: 404}
        write: {request: "PUT /${key}/${value}"}
      """;

  @TempDir private Path folder;

  @BeforeAll
  static void check() {
    Needs.jdk25(SimulatorJvm::find);
    Needs.noObstacle(Prerequisite.TRACING, LinuxProgram.unsupported());
  }

  @Test
  void the_command_in_the_message_runs_real_processes() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("t.yml"),
            CLIENT
                + "node: {command: [sh, -c, 'cat /proc/kallsyms >/dev/null && echo really started; exit 3']}");
    Trial trial =
        Trial.named("t")
            .target(Registry.load().target(file.toString()))
            .on(new SimEnvironment())
            .nodes(1)
            .nemesis("kill")
            .store(folder);

    String message = catchThrowableOfType(TrialException.class, trial::run).getMessage();

    assertThat(message)
        .contains("a possible cause: the simulation has no /proc/kallsyms", " --nemesis none ")
        .doesNotContain("at fault");
    String arguments =
        message.replaceFirst(".*real processes decide that: \\S+ (test --on local )", "$1")
            + " --store "
            + folder;
    Process real =
        new ProcessBuilder(OrdealJvm.command(arguments.split(" ")))
            .redirectErrorStream(true)
            .start();
    assertThat(new String(real.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .contains("really started");
  }

  @ParameterizedTest
  @ValueSource(strings = {"the system call mincore,", "changes outside the node's folder"})
  void a_refused_call_in_a_stored_scenario_is_no_part_of_its_crash(String refused)
      throws Exception {
    String text =
        "target paxos\nexpect crash: on perhaps since the simulation refuses %s tarantool was killed by SIGABRT"
            .formatted(refused);
    Violation crash =
        new Violation(Failure.CRASH, "No crash.", "on n1, tarantool was killed by SIGABRT");

    Failure expected =
        ScenarioReader.read(text, Registry.load(), new SimEnvironment())
            .expectedFailure()
            .orElseThrow();

    assertThat(
            Failure.of(List.of(new ObservedViolation(crash, 0, 0)), new Verdict.Unknown("crashed")))
        .get()
        .matches(expected::isShownBy);
  }
}
