package dev.ordeal.harness.cli;

import static dev.ordeal.harness.cli.PlantedFront.assertEnds;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("recovery")
@Tag("nightly")
class DockerReplayTests {
  @TempDir private Path folder;

  private Result replay(String command, String tests) throws IOException {
    Path compose =
        Files.writeString(
            folder.resolve("compose.yml"),
            "services: {db: {image: 'debian:bookworm-slim', init: true, command: [sh, -c, '%s']}}"
                .formatted(command));
    Path scenario =
        Files.writeString(
            folder.resolve("kill.scenario"),
            """
            stack compose="%s" tests="on-host" on-docker=true recovery-limit="1s"
            kill db
            wait 1s
            back db
            """
                .formatted(compose));
    PlantedFront stack = new PlantedFront(folder);
    stack.useTests("--", "docker", "compose", "exec", "-T", "db", "sh", "-c", tests);
    return stack.run("replay", scenario.toString());
  }

  @Test
  void tests_that_soon_fail_by_themselves_do_not_blame_the_fault() throws IOException {
    Result result =
        replay("sleep infinity", "echo >>/runs; [ $(wc -l </runs) -le 3 ] || ! echo quota spent");

    assertEnds(result, 2, "checking that the tests pass without the fault", "quota spent");
  }

  @Test
  void a_log_that_the_engine_has_rotated_keeps_its_beginning_and_its_end() throws IOException {
    Result result =
        replay(
            "echo first; [ -e /done ] || { sleep 5; yes $$(printf %010000d) | head -c 210M; }; touch /done; echo; echo last; sleep infinity",
            "test -e /done");

    assertEnds(result, 0, "valid");
    Path node = folder.resolve("runs/scenario/latest/nodes/n1");
    assertThat(Files.readString(node.resolve("beginning.log"))).contains("first");
    assertThat(
            Files.readString(node.resolve("node.log"))
                .lines()
                .filter(line -> line.endsWith(" last")))
        .hasSize(2);
    assertThat(Files.size(node.resolve("node.log"))).isLessThan(17 << 20);
  }
}
