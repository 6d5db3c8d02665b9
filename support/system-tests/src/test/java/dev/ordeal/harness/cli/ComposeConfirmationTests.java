package dev.ordeal.harness.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.docker.DockerEnvironment;
import dev.ordeal.report.confirmed.Confirmation;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Docker follows a failure that the simulation of a Compose file has shown. */
@Tag("docker")
@Tag("nightly")
class ComposeConfirmationTests {
  @TempDir private Path store;

  /** The stale read comes just after the partition. Node n4 has no port for clients. */
  @Test
  void a_stale_read_is_confirmed_beside_a_job_and_another_role() throws Exception {
    Needs.jdk25(SimulatorJvm::find);
    Needs.tool(Prerequisite.DOCKER, EnvironmentException.class, new DockerEnvironment()::leftovers);
    Path more =
        Files.writeString(
            store.resolve("more.yml"),
            """
            services:
              idle: {build: ., command: sleep 9999}
              job: {build: ., command: sleep 1}
            """);
    Path scenario =
        Files.writeString(
            store.resolve("stale.scenario"),
            """
            target etcd reads="serializable" compose="%s,%s" client-services="etcd1,etcd2,etcd3" jobs="job"
            workload register keys=1
            nodes 4
            until 10s
                at 0.1s: n2 write k0 1
                at 0.5s: power n4 for 0.5s
                at 2s: partition n3 deaf to n1 n2; n1 deaf to n3; n2 deaf to n3 for 6s
                at 7s: n2 write k0 2
                at 8.001s: n3 read k0
            """
                .formatted(Path.of("../../samples/compose/compose.yml").toRealPath(), more));

    int code =
        Ordeal.execute(
            "replay",
            scenario.toString(),
            "--on",
            "docker",
            "--tries",
            "1",
            "--store",
            store.toString());

    Confirmation.Try only =
        Confirmation.read(store.resolve("scenario/latest")).orElseThrow().tries().get(0);
    assertThat(only.seen()).as("%s", only).isTrue();
    assertThat(only.differences()).anyMatch(each -> each.startsWith("a kill took the place"));
    assertThat(code).isEqualTo(ExitCode.INVALID);
  }
}
