package dev.ordeal.harness.environment.docker;

import com.fasterxml.jackson.databind.JsonNode;
import dev.ordeal.harness.environment.image.CachedImage;
import dev.ordeal.harness.target.TestCommandsTarget;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Which services of a Compose file have test commands, as far as that shows before they start.
 *
 * @param nodes the services that get faults unless the user chooses: those without test commands,
 *     or all if there are no such; never a job whose end another service waits for
 */
public record TestServices(List<String> withCommands, List<String> nodes) {
  private static final Path TEMPLATES = Path.of(TestCommandsTarget.TEMPLATES);
  private static final Pattern COMMAND = Pattern.compile(TEMPLATES + "(/(?!helper_)[^/]+){2}");

  /**
   * Looks into the images and mounts of a {@link ResolvedCompose}.
   *
   * @param images by service
   */
  public static TestServices of(JsonNode tree, Map<String, CachedImage> images) {
    JsonNode services = tree.path("services");
    List<String> lasting =
        images.keySet().stream().sorted().filter(name -> !isJob(name, services)).toList();
    List<String> withCommands =
        lasting.stream()
            .filter(
                name ->
                    images.get(name).files().attributes().keySet().stream()
                            .anyMatch(COMMAND.asMatchPredicate())
                        || services
                            .path(name)
                            .path("volumes")
                            .valueStream()
                            .anyMatch(TestServices::bringsCommands))
            .toList();
    List<String> others = lasting.stream().filter(name -> !withCommands.contains(name)).toList();
    return new TestServices(withCommands, others.isEmpty() ? lasting : others);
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

  /** Returns why a trial of these services needs a target. */
  public Optional<String> refusal() {
    return withCommands.isEmpty()
        ? Optional.of(
            "--compose needs --target, whose client tests the services, since none of them has test commands in "
                + TEMPLATES)
        : Optional.empty();
  }
}
