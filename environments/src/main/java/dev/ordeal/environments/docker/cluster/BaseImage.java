package dev.ordeal.environments.docker.cluster;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.NotFoundException;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.LaunchProgress;
import dev.ordeal.harness.target.Target;

/** The images on which Ordeal builds its own, so trials in containers need them. */
public final class BaseImage {
  private static final String NAME = "debian:bookworm-slim";

  /** Debian 12 has no package of Java 25. */
  private static final String FOR_JAVA = "debian:trixie-slim";

  private BaseImage() {}

  /** Lets this machine's engine pull those that a target needs, unless they are there. */
  public static void require(Target target, LaunchProgress progress) throws EnvironmentException {
    require(NAME, progress);
    if (runsOnJavaImage(target)) {
      require(FOR_JAVA, progress);
    }
  }

  private static boolean runsOnJavaImage(Target target) {
    try {
      return target.image().dockerfile().lines().anyMatch(("FROM " + FOR_JAVA)::equals);
    } catch (RuntimeException e) {
      // The trial reports why the target has no image.
      return false;
    }
  }

  private static void require(String name, LaunchProgress progress) throws EnvironmentException {
    DockerClient client = DockerEngine.find().client();
    try {
      client.inspectImageCmd(name).exec();
    } catch (NotFoundException absent) {
      ImageFinder.pull(client, name, progress);
    } catch (RuntimeException e) {
      throw new EnvironmentException("cannot look up image " + name + ": " + EngineError.of(e), e);
    }
  }
}
