package dev.ordeal.harness.environment.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.github.dockerjava.api.command.BuildImageCmd;
import dev.ordeal.harness.environment.EnvironmentException;
import dev.ordeal.harness.environment.image.CachedImage;
import dev.ordeal.harness.environment.image.ImageCache;
import dev.ordeal.history.text.Json;
import dev.ordeal.simulator.SimulatorJvm;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Gets images for a JVM that simulates. That has no real network, so a child JVM asks the engine,
 * once for each image.
 */
public final class ImageFetcher {
  /** The parameters of the Engine API that a build passes on. */
  public static final List<String> BUILD_OPTIONS = List.of("dockerfile", "target", "buildargs");

  private static final String ANSWER = "answer";
  private static final String CONTEXT = "context";
  private static final Map<String, CachedImage> KNOWN = new HashMap<>();

  private ImageFetcher() {}

  /** Returns whether an engine answers this JVM, which must not be one that simulates. */
  public static boolean hasEngine() {
    return ImageFinder.findEngine().isPresent();
  }

  /** Returns the image with a name or digest. */
  public static CachedImage named(String name) throws EnvironmentException {
    Optional<CachedImage> cached = ImageCache.ofThisUser().find(name);
    return cached.isPresent() ? cached.get() : fetched(name, name, Optional.empty());
  }

  /**
   * Returns the image that the engine builds from a tar archive; equal fingerprints are built once.
   */
  public static CachedImage built(byte[] context, String fingerprint, Map<String, String> options)
      throws EnvironmentException {
    return fetched(
        fingerprint + options, Json.JSON.valueToTree(options).toString(), Optional.of(context));
  }

  private static synchronized CachedImage fetched(
      String key, String request, Optional<byte[]> context) throws EnvironmentException {
    if (!KNOWN.containsKey(key)) {
      try {
        KNOWN.put(key, ImageCache.ofThisUser().find(askChild(request, context)).orElseThrow());
      } catch (IOException e) {
        throw new EnvironmentException("cannot get an image: " + e, e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new EnvironmentException("interrupted while getting an image", e);
      }
    }
    return KNOWN.get(key);
  }

  private static String askChild(String request, Optional<byte[]> context)
      throws IOException, InterruptedException, EnvironmentException {
    Path folder = Files.createTempDirectory("ordeal-image");
    try {
      Path answer =
          Files.writeString(folder.resolve(ANSWER), "the JVM that gets images has failed");
      if (context.isPresent()) {
        Files.write(folder.resolve(CONTEXT), context.get());
      }
      List<String> command =
          new ArrayList<>(
              List.of(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "-XX:TieredStopAtLevel=1",
                  "--enable-native-access=ALL-UNNAMED"));
      command.addAll(SimulatorJvm.inheritedOptions());
      command.addAll(
          List.of(
              "-cp",
              System.getProperty("java.class.path"),
              ImageFetcher.class.getName(),
              folder.toString(),
              request));
      Process child =
          new ProcessBuilder(command)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .redirectError(ProcessBuilder.Redirect.INHERIT)
              .start();
      if (child.waitFor() != 0) {
        throw new EnvironmentException(Files.readString(answer));
      }
      return Files.readString(answer);
    } finally {
      Files.deleteIfExists(folder.resolve(ANSWER));
      Files.deleteIfExists(folder.resolve(CONTEXT));
      Files.delete(folder);
    }
  }

  /** Takes a folder, and a name or the options of a build. Writes the digest or the error there. */
  public static void main(String[] arguments) throws IOException {
    Path answer = Path.of(arguments[0], ANSWER);
    Path context = Path.of(arguments[0], CONTEXT);
    try {
      ImageFinder finder =
          ImageFinder.in(
              Path.of("").toAbsolutePath(),
              (step, detail) -> System.err.println("ordeal: " + step));
      Files.writeString(
          answer,
          (Files.exists(context)
                  ? build(finder, context, Json.JSON.readTree(arguments[1]))
                  : finder.get(arguments[1]))
              .digest());
      System.exit(0);
    } catch (EnvironmentException e) {
      Files.writeString(answer, e.getMessage());
      System.exit(1);
    } catch (RuntimeException | LinkageError e) {
      Files.writeString(answer, "Ordeal has failed to get an image: " + e);
      throw e;
    }
  }

  private static CachedImage build(ImageFinder finder, Path context, JsonNode options)
      throws IOException, EnvironmentException {
    String name = "of the test's Dockerfile";
    try (InputStream tar = Files.newInputStream(context)) {
      BuildImageCmd build =
          finder.engineFor("the image " + name).client().buildImageCmd(tar).withForcerm(true);
      Optional.ofNullable(options.path("dockerfile").textValue())
          .ifPresent(build::withDockerfilePath);
      Optional.ofNullable(options.path("target").textValue()).ifPresent(build::withTarget);
      Json.JSON
          .readTree(options.path("buildargs").asText())
          .properties()
          .forEach(each -> build.withBuildArg(each.getKey(), each.getValue().asText()));
      return finder.ofEngine(build.start().awaitImageId(), name).orElseThrow();
    } catch (RuntimeException e) {
      throw new EnvironmentException(
          "cannot build the image " + name + ": " + EngineError.of(e), e);
    }
  }
}
