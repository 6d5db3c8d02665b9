package dev.ordeal.environments.compose;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.LaunchProgress;
import dev.ordeal.environments.docker.cluster.ImageFinder;
import dev.ordeal.environments.docker.compose.ComposeFiles;
import dev.ordeal.environments.docker.compose.ResolvedCompose;
import dev.ordeal.environments.simulated.worker.WorkerHost;
import dev.ordeal.history.text.Json;
import dev.ordeal.targetapi.installed.SharedFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * What Compose and the engine have said about Compose files. A command asks them once, and passes
 * the answer to its workers, so that all its trials run the same system.
 *
 * @param files as the user has named them, with commas between them
 * @param config the output of {@code compose config} as JSON. It may hold passwords, so it is never
 *     stored
 * @param digests of the image of each service
 * @param otherImages the digests of the images that settings name
 * @param mountedFiles a hash of the files that services mount
 */
public record ComposeSnapshot(
    String files,
    String config,
    Map<String, String> digests,
    Map<String, String> otherImages,
    String mountedFiles,
    List<String> notes) {
  private static final Map<String, ComposeSnapshot> KNOWN = new HashMap<>();

  /** Lets this JVM use it in place of asking Compose. */
  public void remember() {
    synchronized (KNOWN) {
      KNOWN.put(files, this);
    }
  }

  /**
   * Reads the files unless this JVM knows them, and has these other images too.
   *
   * @throws IllegalArgumentException with one line, if they cannot be simulated
   */
  static ComposeSnapshot of(String files, List<String> images) {
    synchronized (KNOWN) {
      try {
        ComposeSnapshot snapshot = KNOWN.containsKey(files) ? KNOWN.get(files) : read(files);
        for (String image : images) {
          snapshot = snapshot.otherImages.containsKey(image) ? snapshot : snapshot.with(image);
        }
        snapshot.remember();
        return snapshot;
      } catch (EnvironmentException e) {
        throw new IllegalArgumentException(e.getMessage(), e);
      } catch (IOException | UncheckedIOException e) {
        throw new IllegalArgumentException(
            "%s mounts files that you cannot read (%s): make them readable, or mount a volume in their place"
                .formatted(files, e.getMessage().replaceFirst("^java[\\w.]+: ", "")),
            e);
      }
    }
  }

  private static ComposeSnapshot read(String files) throws EnvironmentException, IOException {
    ResolvedCompose compose = ResolvedCompose.of(ComposeFiles.parse(files));
    JsonNode config = compose.treeWithContents();
    List<String> notes = new ArrayList<>(compose.notes());
    notes.addAll(ComposeKeys.check(config));
    // The system is read before the images, so that a refusal costs no build.
    List<Path> paths = ComposeSystem.of(config).mountedPaths();
    SharedFiles.willRead(paths);
    String mounted = MountedFiles.hash(paths);
    WorkerHost.require();
    Map<String, String> digests = new TreeMap<>();
    compose.images(progress()).forEach((service, image) -> digests.put(service, image.digest()));
    return new ComposeSnapshot(files, config.toString(), digests, Map.of(), mounted, notes);
  }

  private ComposeSnapshot with(String image) throws EnvironmentException {
    Map<String, String> more = new TreeMap<>(otherImages);
    more.put(
        image,
        ImageFinder.in(
                ComposeFiles.parse(files).files().get(0).toAbsolutePath().getParent(), progress())
            .get(image)
            .digest());
    return new ComposeSnapshot(files, config, digests, more, mountedFiles, notes);
  }

  /** No trial exists yet whose listener could show a build, which may take minutes. */
  static LaunchProgress progress() {
    Set<String> shown = new HashSet<>();
    return (phase, detail) -> {
      if (shown.add(phase)) {
        System.err.println(phase);
      }
    };
  }

  ComposeSystem system() {
    return ComposeSystem.of(tree());
  }

  JsonNode tree() {
    try {
      return Json.JSON.readTree(config);
    } catch (JacksonException e) {
      throw new IllegalStateException("a snapshot holds the JSON that it has written", e);
    }
  }
}
