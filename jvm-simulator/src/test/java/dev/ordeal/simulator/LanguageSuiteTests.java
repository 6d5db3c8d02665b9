package dev.ordeal.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What passes of CPython's and Go's own tests on Linux passes in the simulation, or differs as the
 * manual says.
 */
@Tag("linux")
@Tag("nightly")
class LanguageSuiteTests {
  private static final String RESULT = "RESULT ";

  /**
   * Runs a command as the simulation's user, without a terminal and in a network namespace of its
   * own.
   */
  private static final List<String> APART =
      List.of(
          "setsid",
          "-w",
          "unshare",
          "-n",
          "sh",
          "-c",
          "ip link set lo up; exec setpriv --reuid 65534 --regid 65534 --clear-groups env HOME=\"$PWD\" \"$@\" </dev/null",
          "sh");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "test_epoll",
        "test_poll",
        "test_select",
        "test_selectors",
        "test_fcntl",
        "test_mmap",
        "test_resource",
        "test_posix",
        "test_os",
        "test_signal",
        "test_socket"
      })
  void what_passes_of_cpython_on_linux_passes_simulated(String module, @TempDir Path folder)
      throws Exception {
    Needs.noObstacle(Prerequisite.TRACING, LinuxProgram.unsupported());
    LinuxSources.needPythonModule("test." + module, folder);
    compare(module, List.of(LinuxSources.PYTHON, copy("suite.py", folder), module), folder);
  }

  @ParameterizedTest
  @ValueSource(strings = {"net", "os", "os/exec", "os/signal", "syscall"})
  void what_passes_of_go_on_linux_passes_simulated(String name, @TempDir Path folder)
      throws Exception {
    Needs.noObstacle(Prerequisite.TRACING, LinuxProgram.unsupported());
    String tests = folder.resolve(Path.of(name).getFileName() + ".test").toString();
    go(folder, "test", "-vet=off", "-c", "-o", tests, name);
    String sources = go(folder, "list", "-f", "{{.Dir}}", name).get(0);

    compare(name, List.of("sh", copy("suite.sh", folder), tests, sources), folder);
  }

  private static List<String> go(Path folder, String... arguments) throws Exception {
    List<String> command = Stream.concat(Stream.of("go"), Stream.of(arguments)).toList();
    return LinuxSources.outputOf(
        Needs.tool(
            Prerequisite.LANGUAGES, IOException.class, () -> LinuxSources.start(command, folder)));
  }

  private static String copy(String script, Path folder) throws Exception {
    return Files.copy(Path.of(LinuxSources.path(script)), folder.resolve(script)).toString();
  }

  private static void compare(String module, List<String> command, Path folder) throws Exception {
    Needs.root();
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));

    Process linux =
        LinuxSources.start(Stream.concat(APART.stream(), command.stream()).toList(), folder);
    CompletableFuture<List<String>> printed =
        CompletableFuture.supplyAsync(
            () -> linux.inputReader(StandardCharsets.UTF_8).lines().toList(),
            Thread::startVirtualThread);
    Map<String, String> simulated =
        results(
            SimulatorTester.run(
                Script.class, List.of(), "exec n1 " + String.join(" ", command), "wait 3600000"));
    Map<String, String> real = results(printed.get());

    real.values().removeIf(outcome -> !outcome.equals("ok"));
    Map<String, String> wrong = new TreeMap<>();
    real.keySet().forEach(test -> wrong.put(test, simulated.getOrDefault(test, "did not run")));
    wrong.values().removeIf("ok"::equals);
    System.out.printf(
        "%s: %s of %s pass, but not %s%n",
        module, real.size() - wrong.size(), real.size(), wrong.keySet());
    List<Pattern> known = knownDifferences();
    wrong.keySet().removeIf(test -> known.stream().anyMatch(each -> each.matcher(test).find()));
    assertThat(real).isNotEmpty();
    assertThat(wrong).isEmpty();
  }

  private static Map<String, String> results(List<String> lines) {
    Map<String, String> outcomes = new TreeMap<>();
    lines.stream()
        .filter(line -> line.contains(RESULT))
        .map(line -> line.substring(line.indexOf(RESULT) + RESULT.length()).split(" ", 2))
        .forEach(parts -> outcomes.put(parts[0], parts[1]));
    return outcomes;
  }

  private static List<Pattern> knownDifferences() throws Exception {
    return Files.readAllLines(Path.of(LinuxSources.path("suite-differences.txt"))).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .map(Pattern::compile)
        .toList();
  }
}
