package dev.ordeal.environments.local;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class OwnHostNamesTests {
  private static final int NOBODY = 65534;

  @Test
  void shared_memory_of_a_node_ends_with_it(@TempDir Path directory) throws Exception {
    Needs.that(Prerequisite.NAMESPACES, isPossible(), "this user may not create a mount namespace");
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

  @Test
  void an_ordinary_user_stays_that_user() throws Exception {
    Needs.that(Prerequisite.NAMESPACES, isPossible(), "this user may not create a mount namespace");
    Path hosts = Path.of("/etc/passwd");
    List<String> script = List.of("sh", "-c", "cmp /etc/hosts /etc/passwd && id -u");
    List<String> command = new ArrayList<>();
    int user = (int) Files.getAttribute(Path.of("/proc/self"), "unix:uid");
    if (user == 0) {
      user = NOBODY;
      command.addAll(List.of("setpriv", "--reuid=" + user, "--regid=" + user, "--clear-groups"));
      command.addAll(OwnHostNames.command(hosts, script, user, user));
    } else {
      command.addAll(OwnHostNames.command(hosts, script));
    }

    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();

    assertThat(new String(process.getInputStream().readAllBytes(), UTF_8)).isEqualTo(user + "\n");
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
