package dev.ordeal.environments.simulated.worker;

import dev.ordeal.history.text.Sha256;
import java.io.IOException;
import java.util.UUID;

/** The Docker volume with the unpacked images. Each cache folder has its own. */
public final class WorkerVolume {
  /**
   * The folder of the cache that describes the images of each volume. It exists while a volume may.
   */
  public static final String INDEXES = "image-indexes";

  private static final String ID = "dev.ordeal.volume";

  private WorkerVolume() {}

  static String name() {
    return "ordeal-images-%.8s".formatted(Sha256.hex(WorkerMounts.cache().toString()));
  }

  /**
   * Creates it unless it exists. Returns its id, which differs for each engine and after each
   * removal.
   */
  public static String require() throws IOException {
    DockerCommand.run("volume", "create", "--label=" + ID + "=" + UUID.randomUUID(), name())
        .linesOrThrow();
    return "%.12s"
        .formatted(Sha256.hex(DockerCommand.query("{{.Labels}}", "volume", "inspect", name())));
  }

  /** Returns false if a container uses it. */
  public static boolean remove() throws IOException {
    if (DockerCommand.run("ps", "--all", "--quiet", "--filter=volume=" + name())
        .linesOrThrow()
        .stream()
        .anyMatch(line -> line.matches("\\p{XDigit}+"))) {
      return false;
    }
    DockerCommand.run("volume", "rm", "--force", name()).linesOrThrow();
    return true;
  }
}
