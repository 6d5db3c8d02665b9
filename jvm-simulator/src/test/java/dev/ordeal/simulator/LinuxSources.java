package dev.ordeal.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Compiles and runs the programs in the folder {@code linux} of the test resources. */
final class LinuxSources {
  /** Debian's packages install their modules for this one. */
  static final String PYTHON = "/usr/bin/python3";

  private LinuxSources() {}

  static String path(String file) throws Exception {
    return Path.of(LinuxSources.class.getResource("/linux/" + file).toURI()).toString();
  }

  /** Aborts the test unless Python has a module. */
  static void needPythonModule(String name, Path folder) throws Exception {
    Process python =
        Needs.tool(
            Prerequisite.LANGUAGES,
            IOException.class,
            () -> start(List.of(PYTHON, "-c", "import " + name), folder));
    Needs.that(
        Prerequisite.PYTHON_MODULES,
        python.waitFor() == 0,
        PYTHON + " needs the module " + name + ", which is not installed");
  }

  /**
   * Compiles a file in C or Go into a folder; aborts the test if the compiler or Linux is missing.
   */
  static Path compile(String file, Path folder, String... optionsOfGcc) throws Exception {
    Needs.noObstacle(Prerequisite.TRACING, LinuxProgram.unsupported());
    String source = path(file);
    Path program = folder.resolve(file.substring(0, file.indexOf('.')));
    List<String> command =
        file.endsWith(".go")
            ? List.of("go", "build", "-o", program.toString(), source)
            : Stream.concat(
                    Stream.of("gcc", "-w", "-pthread", "-o", program.toString(), source),
                    Stream.of(optionsOfGcc))
                .toList();
    outputOf(Needs.tool(Prerequisite.LANGUAGES, IOException.class, () -> start(command, folder)));
    return program;
  }

  /** Returns what a program prints on the real Linux. */
  static List<String> runOnLinux(Path program, Path folder) throws Exception {
    return outputOf(start(List.of(program.toString()), folder));
  }

  static Process start(List<String> command, Path folder) throws IOException {
    return new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
  }

  /** Returns what a process prints, which must end without an error. */
  static List<String> outputOf(Process process) throws Exception {
    try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
      List<String> lines = output.lines().toList();
      assertThat(process.waitFor()).as("%s", lines).isZero();
      return lines;
    }
  }
}
