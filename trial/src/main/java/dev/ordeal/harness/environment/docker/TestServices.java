package dev.ordeal.harness.environment.docker;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.harness.environment.image.CachedImage;
import dev.ordeal.harness.target.TestCommandsTarget;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Finds the services of a Compose file that have test commands, before any of them starts. */
public final class TestServices {
  private static final Path TEMPLATES = Path.of(TestCommandsTarget.TEMPLATES);
  private static final Pattern COMMAND = Pattern.compile(TEMPLATES + "(/(?!helper_)[^/]+){2}");

  private TestServices() {}

  /** Returns whether a service of a {@link ResolvedCompose#tree} has test commands. */
  public static boolean anyIn(JsonNode tree, Function<String, CachedImage> images) {
    JsonNode services = tree.path("services");
    return services
        .propertyStream()
        .map(Map.Entry::getKey)
        .anyMatch(
            name -> !isJob(name, services) && hasCommands(services.path(name), images.apply(name)));
  }

  private static boolean hasCommands(JsonNode service, CachedImage image) {
    return image.files().attributes().keySet().stream().anyMatch(COMMAND.asMatchPredicate())
        || service.path("volumes").valueStream().anyMatch(TestServices::bringsCommands);
  }

  /**
   * Returns the services without test commands, or all if each has some; never a job that another
   * service waits for.
   *
   * @param tree of a {@link ResolvedCompose}
   * @throws IllegalArgumentException with one line, if no service has test commands
   */
  public static List<String> usualNodes(JsonNode tree, Function<String, CachedImage> images) {
    JsonNode services = tree.path("services");
    List<String> lasting =
        services
            .propertyStream()
            .map(Map.Entry::getKey)
            .sorted()
            .filter(name -> !isJob(name, services))
            .toList();
    List<String> withCommands =
        lasting.stream()
            .filter(name -> hasCommands(services.path(name), images.apply(name)))
            .toList();
    List<String> others = lasting.stream().filter(name -> !withCommands.contains(name)).toList();
    if (withCommands.isEmpty()) {
      throw new IllegalArgumentException(
          "--compose needs --target, whose client tests the services, since none of them has test commands in "
              + TEMPLATES
              + "; 'explore' can judge by ordinary tests");
    }
    return others.isEmpty() ? lasting : others;
  }

  private static boolean isJob(String name, JsonNode services) {
    return services
        .valueStream()
        .map(other -> other.path("depends_on").path(name).path("condition").asText())
        .anyMatch("service_completed_successfully"::equals);
  }

  private static boolean bringsCommands(JsonNode mount) {
    String[] parts = (mount.asText() + ":").split(":", -1);
    Path source = Path.of(mount.path("source").asText(parts[0]));
    Path target = Path.of(mount.path("target").asText(parts[1]));
    return target.startsWith(TEMPLATES)
        || (TEMPLATES.startsWith(target)
            && source.isAbsolute()
            && Files.isDirectory(source.resolve(target.relativize(TEMPLATES))));
  }
}
