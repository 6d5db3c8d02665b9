package dev.ordeal.environments.simulated.jvm;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.environments.simulated.container.ContainerTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** A folder with copies of the nodes' classes that record their coverage. */
public record ProbedClasses(Path folder) {
  private static final String PROPERTY = "ordeal.probed-classes";

  /** The program of a Java node. */
  public record JavaNode(List<Path> classPath, String mainClass) {}

  /** Returns the programs of those nodes of a target that Java runs. */
  public static List<JavaNode> nodesOf(Target target) {
    if (TargetAbilities.of(target).has(ContainerTarget.class)) {
      return List.of();
    }
    Map<String, String> addresses = new LinkedHashMap<>();
    target.nodeNames(1).forEach(node -> addresses.put(node, "10.0.0." + (addresses.size() + 1)));
    Path nowhere = Path.of(System.getProperty("java.io.tmpdir"), "ordeal-check");
    return addresses.keySet().stream()
        .map(node -> target.launch(new SimulatedView(node, addresses, target.ports(), nowhere)))
        .filter(JavaCommand::isJava)
        .map(launch -> JavaCommand.parse(launch, nowhere))
        .map(command -> new JavaNode(command.classPath(), command.mainClass()))
        .distinct()
        .toList();
  }

  /** Returns the name of the subfolder for a jar or folder of a class path. */
  public static String nameOf(Path entry) {
    return UUID.nameUUIDFromBytes(entry.toString().getBytes(UTF_8)).toString();
  }

  /** Returns the option with which a worker's nodes load the copies. */
  public String option() {
    return "-D" + PROPERTY + "=" + folder;
  }

  /** Puts the copies before their originals, if this JVM has that option. */
  static List<Path> addTo(List<Path> classPath) {
    return classPath.stream()
        .flatMap(entry ->
            Stream.concat(
                Stream.ofNullable(System.getProperty(PROPERTY))
                    .map(folder -> Path.of(folder, nameOf(entry)))
                    .filter(Files::isDirectory),
                Stream.of(entry)))
        .toList();
  }
}
