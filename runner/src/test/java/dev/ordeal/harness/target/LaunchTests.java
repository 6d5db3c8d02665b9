package dev.ordeal.harness.target;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class LaunchTests {
  @TempDir private Path directory;

  private Process node;

  private record View(String configDirectory) implements NodeView {
    @Override
    public World world() {
      return World.LOCAL;
    }

    @Override
    public String cluster() {
      return "test";
    }

    @Override
    public String node() {
      return "n1";
    }

    @Override
    public List<String> nodes() {
      return List.of("n1");
    }

    @Override
    public HostPort bind(String port) {
      throw new UnsupportedOperationException();
    }

    @Override
    public HostPort dial(String peer, String port) {
      throw new UnsupportedOperationException();
    }

    @Override
    public String dataDirectory() {
      return configDirectory;
    }
  }

  @AfterEach
  void kill() throws IOException {
    if (node != null) {
      List<ProcessHandle> all =
          Stream.concat(Stream.of(node.toHandle()), node.descendants()).toList();
      all.forEach(ProcessHandle::destroyForcibly);
      Await.until("all are gone", () -> all.stream().noneMatch(ProcessHandle::isAlive));
    }
  }

  private void run(Launch.Program... programs) throws IOException {
    NodeView view = new View(directory.toString());
    Launch launch = Launch.together(view, programs);
    for (Map.Entry<String, String> file : launch.files().entrySet()) {
      Files.writeString(directory.resolve(file.getKey()), file.getValue());
    }
    // A shell that runs the build in the background ignores SIGINT, and so would its children.
    List<String> command = new ArrayList<>(List.of("env", "--default-signal=INT"));
    command.addAll(launch.command());
    node = new ProcessBuilder(command).directory(directory.toFile()).start();
  }

  private String control(List<String> command) throws Exception {
    Process script = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(script.getInputStream().readAllBytes(), UTF_8).strip();
    return output + " (" + script.waitFor() + ")";
  }

  @Test
  void programs_of_one_node_all_end_in_order() throws IOException {
    run(program("a"), program("b"));
    Await.until("both run", () -> exists("a.up") && exists("b.up"));

    node.destroy();

    assertThat(Await.exitCode(node)).isEqualTo(143);
    assertThat(directory).isDirectoryContaining("glob:**/a.down");
    assertThat(directory).isDirectoryContaining("glob:**/b.down");
  }

  @Test
  void programs_end_with_the_shell_that_a_terminal_interrupts() throws Exception {
    run(program("a"), program("b"));
    Await.until("both run", () -> exists("a.up") && exists("b.up"));

    signal("INT", List.of(node.pid()));

    assertThat(Await.exitCode(node)).isEqualTo(143);
    assertThat(directory).isDirectoryContaining("glob:**/b.down");
  }

  @Test
  void a_killed_program_stays_down_until_it_is_started() throws Exception {
    run(program("a"), program("b"));
    Await.until("both run", () -> exists("a.up") && exists("b.up"));
    Files.delete(directory.resolve("a.up"));
    String config = directory.toString();

    assertThat(control(ProgramScript.end(config, "a"))).matches("a is gone, process \\d+ \\(0\\)");
    Thread.sleep(200);

    assertThat(node.isAlive()).isTrue();
    assertThat(exists("a.up")).isFalse();
    assertThat(control(ProgramScript.start(config, "a"))).matches("a runs, process \\d+ \\(0\\)");
    Await.until("it runs again", () -> exists("a.up"));
    assertThat(control(ProgramScript.end(config, "c"))).contains("no program 'c'").endsWith("(1)");
  }

  @Test
  void a_node_goes_on_after_a_pause() throws Exception {
    run(program("a"), program("b"));
    Await.until("both run", () -> exists("a.up") && exists("b.up"));

    List<Long> pids =
        Stream.concat(Stream.of(node.toHandle()), node.descendants())
            .map(ProcessHandle::pid)
            .toList();
    signal("STOP", pids);
    Thread.sleep(100);
    signal("CONT", pids);
    Thread.sleep(200);

    assertThat(node.isAlive()).isTrue();
    assertThat(control(ProgramScript.end(directory.toString(), "b"))).startsWith("b is gone");
  }

  private static void signal(String name, List<Long> pids) throws Exception {
    List<String> command = new ArrayList<>(List.of("kill", "-s", name));
    pids.forEach(pid -> command.add(pid.toString()));
    new ProcessBuilder(command).start().waitFor(); // Fails if a short-lived child is gone.
  }

  @Test
  void a_node_ends_with_any_of_its_programs() throws IOException {
    run(program("a"), Launch.Program.of("b", "bash", "-c", "sleep 0.2; exit 7"));

    assertThat(Await.exitCode(node)).isEqualTo(7);
    assertThat(directory).isDirectoryNotContaining("glob:**/a.down");
  }

  /** Takes a while to end in order; the second takes longer. */
  private static Launch.Program program(String name) {
    String seconds = name.equals("a") ? "0" : "0.5";
    String end = "trap 'sleep %s; touch %s.down; exit' TERM; ".formatted(seconds, name);
    return Launch.Program.of(
        name, "bash", "-c", end + "touch %s.up; while :; do sleep 0.05; done".formatted(name));
  }

  private boolean exists(String file) {
    return Files.exists(directory.resolve(file));
  }
}
