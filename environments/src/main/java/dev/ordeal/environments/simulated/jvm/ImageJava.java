package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.Environment;
import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.environments.simulated.image.CachedImage;
import dev.ordeal.harness.target.Target;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** How a simulated container runs its {@code java}. */
public enum ImageJava {
  /** On the image's JVM, with the command as it is. */
  OWN,

  /** On the image's JVM, with the first compiler only. */
  TUNED,

  /** In the JVM simulator if the program fits, and else {@link #TUNED}. */
  HOSTED;

  /** The setting of the world. */
  public static final String SETTING = "imageJava";

  private static final Map<Path, Boolean> HAS_JAVA = new ConcurrentHashMap<>();

  /**
   * Reads the setting's value.
   *
   * @throws IllegalArgumentException with one line, if it is wrong
   */
  public static ImageJava named(Object word) {
    return Stream.of(values())
        .filter(each -> each.toString().equals(word))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "the setting '%s' must be own, tuned or hosted, not %s".formatted(SETTING, word)));
  }

  public static ImageJava of(Environment environment) {
    return named(environment.settings().getOrDefault(SETTING, OWN.toString()));
  }

  public Map<String, Object> setting() {
    return Map.of(SETTING, toString());
  }

  /** Returns whether an image of a Compose file or a target file has a {@code java}. */
  public static boolean isIn(Target target) {
    return ComposeTarget.of(target)
        .map(compose -> compose.simulation().images())
        .orElseGet(() -> NodeImages.decide(target).stream().toList())
        .stream()
        .anyMatch(ImageJava::hasJava);
  }

  /** Returns whether a service with Java may use another one: it depends on that, or on none. */
  public static boolean needs(Target target, String service) {
    ComposeTarget compose = ComposeTarget.of(target).orElseThrow();
    return compose.stack().services().stream()
        .filter(each ->
            !each.name().equals(service)
                && !compose.stack().tests().contains(each.name())
                && !compose.jobs().contains(each.name())
                && (each.dependsOn(service)
                    || (each.dependencies().isEmpty()
                        && !compose.stack().needing(each.name()).contains(service))))
        .anyMatch(each -> hasJava(compose.simulation().image(each.name())));
  }

  private static boolean hasJava(CachedImage image) {
    return HAS_JAVA.computeIfAbsent(
        image.files().root(),
        any ->
            image.files().attributes().keySet().stream()
                .anyMatch(path -> path.endsWith("/bin/java")));
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
