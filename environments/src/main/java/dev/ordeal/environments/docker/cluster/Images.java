package dev.ordeal.environments.docker.cluster;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.BuildImageCmd;
import com.github.dockerjava.api.command.LoadImageCallback;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.LaunchProgress;
import dev.ordeal.harness.target.Image;
import dev.ordeal.history.text.Resources;
import dev.ordeal.history.text.Sha256;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds images from Dockerfiles, and reuses them. The tag contains a hash of the Dockerfile and
 * its context, so a changed image is built anew.
 */
public final class Images {
  private static final Logger log = LoggerFactory.getLogger(Images.class);
  private static final int HASH_DIGITS = 12;
  private static final String DOCKERFILE = "Dockerfile";
  private static final Pattern FROM = Pattern.compile("(?m)^FROM +(\\w\\S*)");

  /** Where the programs are that the environment {@code local} needs, too. */
  private static final String SHARED = "/dev/ordeal/environments/";

  private final List<Engine> engines;

  /** The engine that builds; the others get copies. */
  private final DockerClient client;

  private final BuildProxies proxies;
  private final Executor workers;
  private final LaunchProgress progress;

  public Images(
      Machines machines, BuildProxies proxies, Executor workers, LaunchProgress progress) {
    this.engines = machines.engines();
    this.client = machines.first().client();
    this.proxies = proxies;
    this.workers = workers;
    this.progress = progress;
  }

  /**
   * Returns the reference of a target's image; builds the image if it does not exist.
   *
   * @throws EnvironmentException with the last line of the build's output
   */
  String of(Image image) throws EnvironmentException {
    Map<String, byte[]> files = read(image);
    // Hash the base image's id too: its name may later point to a new image, which must be tested.
    base(image).ifPresent(id -> files.put(".base", id.getBytes(StandardCharsets.UTF_8)));
    return present(image.tag(), files);
  }

  /** Returns the id of the last base image; empty if it is plain Debian, or not pulled yet. */
  private Optional<String> base(Image image) {
    try {
      return FROM.matcher(image.dockerfile())
          .results()
          .reduce((earlier, later) -> later)
          .map(from -> from.group(1))
          .filter(name -> !name.startsWith("debian:"))
          .map(name -> client.inspectImageCmd(name).exec().getId());
    } catch (DockerException leftToTheBuild) {
      return Optional.empty();
    }
  }

  /** Returns the reference of the image for a node's network; builds it if it does not exist. */
  public String ofNetwork() throws EnvironmentException {
    return ownImage("network", "network.pl", "calls.pl", "CallNames.pm", "egress.pl");
  }

  /** Returns the reference of the image for the nodes' disks; builds it if it does not exist. */
  String ofDisks() throws EnvironmentException {
    return ownImage("disks", SHARED + "disks.pl");
  }

  /** Returns the reference of the image for the nodes' clocks; builds it if it does not exist. */
  String ofClocks() throws EnvironmentException {
    return ownImage("clocks", SHARED + "clock.pl", SHARED + "clock.c");
  }

  private String ownImage(String name, String... programs) throws EnvironmentException {
    Map<String, byte[]> files = new TreeMap<>();
    files.put(DOCKERFILE, resource(name + ".Dockerfile"));
    for (String program : programs) {
      files.put(program.substring(program.lastIndexOf('/') + 1), resource(program));
    }
    return present("ordeal/" + name + ":1", files);
  }

  /**
   * Reads the files of an image's context, including the Dockerfile, sorted by name.
   *
   * @throws EnvironmentException if a file cannot be read; the message names it
   */
  public static Map<String, byte[]> read(Image image) throws EnvironmentException {
    Map<String, byte[]> files = new TreeMap<>();
    for (Map.Entry<String, Path> file : image.context().entrySet()) {
      try {
        files.put(file.getKey(), Files.readAllBytes(file.getValue()));
      } catch (IOException e) {
        throw new EnvironmentException(
            "cannot build image %s: its file %s is not readable at %s"
                .formatted(image.tag(), file.getKey(), file.getValue()),
            e);
      }
    }
    files.put(DOCKERFILE, image.dockerfile().getBytes(StandardCharsets.UTF_8));
    return files;
  }

  private String present(String tag, Map<String, byte[]> files) throws EnvironmentException {
    String reference = tag + "-" + Sha256.hex(files).substring(0, HASH_DIGITS);
    try {
      client.inspectImageCmd(reference).exec();
    } catch (NotFoundException absent) {
      build(tag, reference, files);
    } catch (DockerException e) {
      throw new EnvironmentException(
          "cannot look up image " + reference + ": " + EngineError.of(e), e);
    }
    try {
      Parallel.each(workers, engines.subList(1, engines.size()), to -> copy(reference, to));
    } catch (RuntimeException e) {
      throw new EnvironmentException(
          "cannot copy image %s to all engines: %s".formatted(reference, EngineError.of(e)), e);
    }
    return reference;
  }

  /** Copies an image to another engine, unless it has the same one. */
  private boolean copy(String reference, Engine to) {
    if (layers(client, reference).equals(layers(to.client(), reference))) {
      return false;
    }
    log.info("copying image {} to {}", reference, to.name());
    progress.at("copying image %s to %s".formatted(reference, to.name()), "");
    try (InputStream image = client.saveImageCmd(reference).exec()) {
      to.client().loadImageAsyncCmd(image).exec(new LoadImageCallback()).awaitMessage();
      return true;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the content of an image; the same Dockerfile can give another one on another day. */
  private static List<String> layers(DockerClient engine, String reference) {
    try {
      return engine.inspectImageCmd(reference).exec().getRootFS().getLayers();
    } catch (NotFoundException absent) {
      return List.of();
    }
  }

  private void build(String tag, String reference, Map<String, byte[]> files)
      throws EnvironmentException {
    log.info("building image {}", reference);
    TarArchive context = new TarArchive();
    files.forEach(context::file);
    BuildOutput output = new BuildOutput(tag, progress);
    try (InputStream tar = new ByteArrayInputStream(context.bytes())) {
      BuildImageCmd build = client.buildImageCmd(tar);
      proxies.arguments(engines.get(0)).forEach(build::withBuildArg);
      build
          .withTags(Set.of(reference))
          .withLabels(Map.of(Labels.IMAGE, tag))
          .withForcerm(true)
          .exec(output)
          .awaitCompletion();
      client.inspectImageCmd(reference).exec();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new EnvironmentException("interrupted while building image " + tag, e);
    } catch (IOException | RuntimeException e) {
      String error = output.error().isEmpty() ? EngineError.of(e) : output.error();
      throw new EnvironmentException(
          "cannot build image %s: %s; the last line of the build's output: %s"
              .formatted(tag, error, output.lastLine()),
          e);
    }
  }

  private static byte[] resource(String name) {
    return Resources.text(Images.class, name).getBytes(StandardCharsets.UTF_8);
  }
}
