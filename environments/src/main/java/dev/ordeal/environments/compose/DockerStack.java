package dev.ordeal.environments.compose;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.docker.compose.ComposeFiles;
import dev.ordeal.environments.docker.compose.ResolvedCompose;
import dev.ordeal.environments.simulated.image.ImageConfig;
import dev.ordeal.environments.stack.Stack;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A stack that only Docker runs, so its images are neither unpacked nor checked. A JVM reads each
 * once.
 */
final class DockerStack {
  private static final Map<String, DockerStack> KNOWN = new ConcurrentHashMap<>();

  private final ResolvedCompose compose;
  private final Map<String, ImageConfig> images = new ConcurrentHashMap<>();

  private DockerStack(String files) {
    try {
      compose = ResolvedCompose.of(ComposeFiles.parse(files));
    } catch (EnvironmentException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  static DockerStack of(String files) {
    return KNOWN.computeIfAbsent(files, DockerStack::new);
  }

  Stack stack() {
    return compose.stack();
  }

  ImageConfig image(String service) {
    return images.computeIfAbsent(service, this::inspect);
  }

  private ImageConfig inspect(String service) {
    try {
      return compose.imageConfig(service, ComposeSnapshot.progress());
    } catch (EnvironmentException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }
}
