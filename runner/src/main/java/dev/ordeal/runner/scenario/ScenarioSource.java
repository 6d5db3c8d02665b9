package dev.ordeal.runner.scenario;

import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.history.text.Json;
import dev.ordeal.history.text.Limits;
import dev.ordeal.history.text.TextFile;
import dev.ordeal.targetapi.file.TargetFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.StringNode;

/** Reads the text of a scenario file, and finds the Compose project that it names. */
public final class ScenarioSource {
  private static final Pattern TARGET_LINE =
      Pattern.compile("(?m)^(target +|(?=stack ))(\\S+)(.* compose=)\"([^\"\\\\]+)\"");

  private static final Pattern OF_PODS = Pattern.compile("(?m)^stack (.* )?kubernetes=.*");
  private static final Pattern MANIFESTS =
      Pattern.compile("(?<= (kubernetes|values)=)\"([^\"\\\\]+)\"");

  private static final String ON_DOCKER = " " + ComposeTarget.ON_DOCKER + "=true";

  private ScenarioSource() {}

  /**
   * Returns the text, with paths that work in the present folder. A path in a scenario is relative
   * to the folder in which it was recorded, and that is usually above the file.
   *
   * @param compose replaces the scenario's Compose files
   */
  public static String read(Path file, Optional<String> compose) throws IOException {
    String text = TextFile.readWhole(file, Limits.SCENARIO_BYTES);
    Matcher line = TARGET_LINE.matcher(text);
    if (!line.find()) {
      if (compose.isPresent()) {
        throw new IOException(
            "--compose applies only to a seed, or to a scenario of a Compose file");
      }
      return OF_PODS
          .matcher(text)
          .replaceFirst(stack -> Matcher.quoteReplacement(withFoundManifests(stack.group(), file)));
    }
    String target =
        TargetFile.isPath(line.group(2))
            ? Json.JSON.writeValueAsString(find(line.group(2), file))
            : line.group(2);
    String files = compose.orElseGet(() -> findAll(line.group(4), file));
    return line.replaceFirst(
        Matcher.quoteReplacement(
            line.group(1) + target + line.group(3) + Json.JSON.writeValueAsString(files)));
  }

  private static String withFoundManifests(String line, Path scenario) {
    return MANIFESTS
        .matcher(line)
        .replaceAll(paths ->
            Matcher.quoteReplacement(new StringNode(findAll(paths.group(2), scenario)).toString()));
  }

  private static String findAll(String names, Path scenario) {
    return Stream.of(names.split(" *, *", -1))
        .map(name -> find(name, scenario))
        .collect(Collectors.joining(","));
  }

  /** Returns whether the text of a scenario was recorded in a cluster. */
  public static boolean isOfPods(String text) {
    return OF_PODS.matcher(text).find();
  }

  /** Returns whether the text of a scenario was recorded with a real stack. */
  public static boolean isReal(String text) {
    return isOfPods(text)
        || text.lines()
            .anyMatch(line -> line.matches("(target|stack) .*") && line.contains(ON_DOCKER));
  }

  /** Returns a text whose stack is read for Docker, which needs nothing of the simulator. */
  public static String forDocker(String text) {
    return isReal(text) ? text : TARGET_LINE.matcher(text).replaceFirst("$0" + ON_DOCKER);
  }

  private static String find(String name, Path scenario) {
    Stream<Path> above =
        Stream.iterate(
            scenario.toAbsolutePath().normalize().getParent(), Objects::nonNull, Path::getParent);
    return Stream.concat(Stream.of(Path.of(name)), above.map(folder -> folder.resolve(name)))
        .filter(Files::exists)
        .findFirst()
        .map(Path::toString)
        .orElse(name);
  }
}
