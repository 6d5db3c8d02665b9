package dev.ordeal.target;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.harness.Environments;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.target.etcd.EtcdTarget;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Shows published findings again: the trial that fails and the one that passes. The nightly
 * workflow shows those that are missing here. In the simulation, the seed decides in which order
 * restarted nodes join: if the simulator changes and a scenario no longer fails, another seed may
 * do.
 */
@Tag("systems")
class PublishedFindingsTests {
  @TempDir private Path directory;

  @Test
  void some_fail_and_pass_on_simulated_nodes() throws Exception {
    Needs.jdk25(SimulatorJvm::find);
    show("microraft");
  }

  static Stream<String> more() {
    return Stream.of("zookeeper", "jgroups-raft", "kafka")
        .flatMap(name -> Registry.load().target(name).findings().stream())
        .map(finding -> finding.id());
  }

  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("more")
  void more_fail_and_pass_on_simulated_nodes(String finding) throws Exception {
    Needs.jdk25(SimulatorJvm::find);
    show(finding);
  }

  /** These run at the same time, since they mostly wait. */
  @Test
  void some_fail_and_pass_in_containers() throws Exception {
    Needs.check(
        Prerequisite.DOCKER,
        EnvironmentException.class,
        () -> Environments.docker().check(new EtcdTarget()));
    show("redis-split-brain", "postgres-write-skew");
  }

  private void show(String... systems) throws Exception {
    Map<String, Process> processes = new LinkedHashMap<>();
    for (String system : systems) {
      processes.put(system, start(system));
    }
    for (Process process : processes.values()) {
      process.waitFor();
    }

    for (String system : systems) {
      String output = Files.readString(output(system));
      assertThat(processes.get(system).exitValue()).as(output).isZero();
      assertThat(output).contains("\nas published\n").doesNotContain("NOT as published");
    }
  }

  private Process start(String system) throws IOException {
    return new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-cp",
            System.getProperty("java.class.path"),
            "dev.ordeal.harness.cli.Ordeal",
            "findings",
            "--store",
            directory.resolve(system).toString(),
            system)
        .redirectErrorStream(true)
        .redirectOutput(output(system).toFile())
        .start();
  }

  private Path output(String system) {
    return directory.resolve(system + ".txt");
  }
}
