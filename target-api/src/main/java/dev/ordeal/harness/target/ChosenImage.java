package dev.ordeal.harness.target;

import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Lets a target run the programs of an image that the user names, with its own command and
 * configuration. A target declares {@link #SETTING}, and asks {@link #of} for its image.
 */
public final class ChosenImage {
  /** {@code --set image=…}; a trial with it runs only on {@code docker}. */
  public static final Setting<String> SETTING =
      new Setting<>(
          "image",
          ValueType.of("IMAGE", ChosenImage::checked, same -> same),
          "built",
          "Container image with the system's programs, in place of the one that Ordeal builds");

  /** The class path of a {@link JavaProgram} in an image of {@link #ofJava}. */
  public static final ClassPath JARS = ClassPath.of(Path.of("*"));

  /**
   * Many images have no shell, but targets start their programs with scripts. The image's own
   * programs come first on the PATH, which includes the root directory because images with a single
   * program often keep it there.
   */
  private static final String DOCKERFILE =
      """
      FROM debian:bookworm-slim AS tools
      RUN apt-get update -qq \\
       && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends bash-static busybox-static \\
       && mkdir /ordeal-tools && cp /bin/busybox /ordeal-tools && cp /bin/bash-static /ordeal-tools/bash \\
       && /ordeal-tools/busybox --install -s /ordeal-tools

      FROM %s
      USER 0
      COPY --from=tools /ordeal-tools /ordeal-tools
      ENV PATH=$PATH:/ordeal-tools:/
      """;

  private static final String LINK_JARS =
      """
      SHELL ["/ordeal-tools/bash", "-c"]
      RUN jar=$(find / -xdev -name '%1$s' | sort | head -n 1) \\
       && { [ -n "$jar" ] || { echo 'the image has no file %1$s'; exit 1; }; } \\
       && mkdir -p /opt/ordeal && ln -s "${jar%%/*}"/*.jar /opt/ordeal
      """;

  private ChosenImage() {}

  private static String checked(String name) {
    if (!name.matches("\\w[\\w.:/@-]*")) {
      throw new IllegalArgumentException(
          "expected an image such as postgres:17, found '" + name + "'");
    }
    return name;
  }

  /** Returns the name of the image; empty if the settings choose none. */
  public static Optional<String> name(Settings settings) {
    return settings.declared().contains(SETTING) && settings.changes().containsKey(SETTING.name())
        ? Optional.of(settings.get(SETTING))
        : Optional.empty();
  }

  /** Returns the chosen image, with bash and the usual commands added; empty if there is none. */
  public static Optional<Image> of(Settings settings) {
    return with(settings, "");
  }

  /**
   * Returns the chosen image as {@link #of} does, for a Java program, whose class path is then
   * {@link #JARS}.
   *
   * @param jar a pattern such as {@code zookeeper-[0-9]*.jar}; all jars beside that file are taken
   */
  public static Optional<Image> ofJava(Settings settings, String jar) {
    return with(settings, LINK_JARS.formatted(jar));
  }

  /**
   * Returns the chosen image as {@link #ofJava(Settings, String)} does, with one more jar or folder
   * of classes. The class path is then {@code JARS.withFiles(classes)}.
   */
  public static Optional<Image> ofJava(Settings settings, String jar, Path classes) {
    return ofJava(settings, jar).map(image -> JavaImage.adding(image, JARS.withFiles(classes)));
  }

  private static Optional<Image> with(Settings settings, String more) {
    return name(settings)
        .map(name -> new Image("ordeal/chosen:1", DOCKERFILE.formatted(name) + more, Map.of()));
  }
}
