package dev.ordeal.harness.environment.jvm;

import dev.ordeal.harness.environment.Environment;
import dev.ordeal.harness.environment.compose.ComposeTarget;
import dev.ordeal.harness.environment.image.CachedImage;
import dev.ordeal.harness.target.Target;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * How a simulated container runs its {@code java}.
 *
 * <p>This type is internal.
 */
public enum ImageJava {
  /** On the image's JVM, with the command as it is. */
  OWN,

  /** On the image's JVM, with the first compiler only and a class archive. */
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
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "the setting '%s' must be own, tuned or hosted, not %s"
                        .formatted(SETTING, word)));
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
        .map(CachedImage::files)
        .anyMatch(
            image ->
                HAS_JAVA.computeIfAbsent(
                    image.root(),
                    any ->
                        image.attributes().keySet().stream()
                            .anyMatch(path -> path.endsWith("/bin/java"))));
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
