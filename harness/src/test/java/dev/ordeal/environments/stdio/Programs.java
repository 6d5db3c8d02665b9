package dev.ordeal.environments.stdio;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.json.JsonMapper;

/** Makes commands for the nodes in {@code src/test/nodes} and for {@link JavaNode}. */
final class Programs {
  private static final Path NODES = Path.of("src/test/nodes");

  /** Where a program in Go is built. */
  private final Path directory;

  Programs(Path directory) {
    this.directory = directory;
  }

  /**
   * Returns the command for a program. If its language is not installed, the test is skipped.
   *
   * @param program a file, or {@code java}, with arguments after blanks
   */
  String command(String program) throws IOException, InterruptedException {
    String file = program.split(" ", 2)[0];
    String arguments = program.substring(file.length());
    String language = file.substring(file.lastIndexOf('.') + 1);
    return switch (language) {
          case "py" -> installed("python3") + " " + NODES.resolve(file);
          case "js" -> installed("node") + " " + NODES.resolve(file);
          case "rb" -> installed("ruby") + " " + NODES.resolve(file);
          case "sh" -> installed("bash") + " " + NODES.resolve(file);
          case "go" -> built(file);
          case "java" -> java();
          default -> throw new IllegalArgumentException("unknown language " + language);
        }
        + arguments;
  }

  private static String installed(String interpreter) {
    boolean isInstalled =
        Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
            .anyMatch(each -> Files.isExecutable(Path.of(each, interpreter)));
    Needs.that(Prerequisite.LANGUAGES, isInstalled, interpreter + " is not installed");
    return interpreter;
  }

  private String built(String source) throws IOException, InterruptedException {
    Path program = directory.resolve(source.replace(".go", ""));
    Process compiler =
        new ProcessBuilder(
                installed("go"),
                "build",
                "-o",
                program.toString(),
                NODES.resolve(source).toString())
            .inheritIO()
            .start();
    assertThat(compiler.waitFor()).as("exit code of go build").isZero();
    return program.toString();
  }

  private static String java() {
    String classPath =
        Stream.of(JavaNode.class, JsonMapper.class, JsonFactory.class, JsonProperty.class)
            .map(Programs::location)
            .collect(Collectors.joining(File.pathSeparator));
    return String.join(
        " ",
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            classPath,
            JavaNode.class.getName()));
  }

  private static String location(Class<?> type) {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }
}
