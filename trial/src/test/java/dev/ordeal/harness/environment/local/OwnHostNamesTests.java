package dev.ordeal.harness.environment.local;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ordeal.harness.environment.EnvironmentException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class OwnHostNamesTests {
  @Test
  void shared_memory_of_a_node_ends_with_it(@TempDir Path directory) throws Exception {
    assumeTrue(isPossible(), "this user may not create a mount namespace");
    Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 n1\n");
    Path shared = Path.of("/dev/shm/ordeal-test-" + ProcessHandle.current().pid());
    String script = "cat /etc/hosts; echo 1 > " + shared + " && readlink /proc/self/ns/ipc";

    Process process =
        new ProcessBuilder(OwnHostNames.command(hosts, List.of("sh", "-c", script)))
            .redirectErrorStream(true)
            .start();
    List<String> output =
        new String(process.getInputStream().readAllBytes(), UTF_8).lines().toList();

    assertThat(process.waitFor()).as("%s", output).isZero();
    assertThat(output).hasSize(2).first().isEqualTo("127.0.0.1 n1");
    assertThat(output.get(1))
        .isNotEqualTo(Files.readSymbolicLink(Path.of("/proc/self/ns/ipc")).toString());
    assertThat(shared).doesNotExist();
  }

  private static boolean isPossible() {
    try {
      OwnHostNames.check("test");
      return true;
    } catch (EnvironmentException e) {
      return false;
    }
  }
}
