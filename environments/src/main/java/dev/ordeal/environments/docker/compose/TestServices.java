package dev.ordeal.environments.docker.compose;

import dev.ordeal.environments.simulated.image.CachedImage;
import dev.ordeal.environments.stack.ComposeService;
import dev.ordeal.environments.stack.Stack;
import dev.ordeal.environments.stack.VolumeMount;
import dev.ordeal.harness.target.TestCommandsTarget;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Finds the services of a Compose file that have test commands, before any of them starts. */
public final class TestServices {
  private static final Path TEMPLATES = Path.of(TestCommandsTarget.TEMPLATES);
  private static final Pattern COMMAND = Pattern.compile(TEMPLATES + "(/(?!helper_)[^/]+){2}");

  private TestServices() {}

  /** Returns the services that have test commands, without jobs. */
  public static List<String> in(Stack stack, Function<String, CachedImage> images) {
    return stack.services().stream()
        .filter(each ->
            !stack.jobs().contains(each.name()) && hasCommands(each, images.apply(each.name())))
        .map(ComposeService::name)
        .toList();
  }

  private static boolean hasCommands(ComposeService service, CachedImage image) {
    return image.files().attributes().keySet().stream().anyMatch(COMMAND.asMatchPredicate())
        || service.volumes().stream().anyMatch(TestServices::bringsCommands);
  }

  /**
   * Returns the services without test commands, or all if each has some; never a job that another
   * service waits for.
   *
   * @throws IllegalArgumentException with one line, if no service has test commands
   */
  public static List<String> usualNodes(Stack stack, Function<String, CachedImage> images) {
    List<String> lasting =
        stack.names().stream().filter(name -> !stack.jobs().contains(name)).toList();
    List<String> withCommands = in(stack, images);
    List<String> others = lasting.stream().filter(name -> !withCommands.contains(name)).toList();
    if (withCommands.isEmpty()) {
      throw new IllegalArgumentException(
          "--compose needs --target, whose client tests the services, since none of them has test commands in "
              + TEMPLATES
              + "; 'explore --on docker' can judge by ordinary tests");
    }
    return others.isEmpty() ? lasting : others;
  }

  private static boolean bringsCommands(VolumeMount mount) {
    Path target = Path.of(mount.target());
    return target.startsWith(TEMPLATES)
        || (TEMPLATES.startsWith(target)
            && mount
                .hostPath()
                .filter(source ->
                    Files.isDirectory(Path.of(source).resolve(target.relativize(TEMPLATES))))
                .isPresent());
  }
}
