package dev.ordeal.environments.simulated.worker;

import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.history.text.Resources;
import dev.ordeal.history.text.Sha256;
import dev.ordeal.simulator.Architecture;
import dev.ordeal.targetapi.installed.CommandResult;
import dev.ordeal.targetapi.installed.UserCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Builds the image with JDK 25. It holds no code of Ordeal, so most releases share it. */
final class WorkerImage {
  private static final String NAME = "ordeal/worker";
  private static final Duration BUILD_LIMIT = Duration.ofMinutes(30);

  private WorkerImage() {}

  /** Returns its reference. */
  static String require(Architecture architecture) throws IOException {
    String dockerfile = Resources.text(WorkerImage.class, "worker.Dockerfile");
    String reference =
        "%s:%s-%.12s".formatted(NAME, architecture.dockerName(), Sha256.hex(dockerfile));
    if (exists(reference)) {
      return reference;
    }
    System.err.println("building image " + NAME + " (once)");
    WorkDirectory context = WorkDirectory.createInCache("image");
    try {
      Files.writeString(context.path().resolve("Dockerfile"), dockerfile);
      CommandResult build =
          CommandResult.of(
              DockerCommand.of(
                  List.of(
                      "build",
                      "--force-rm",
                      "--platform=linux/" + architecture.dockerName(),
                      "--label=dev.ordeal.image=" + NAME,
                      "--tag=" + reference,
                      context.path().toString())),
              BUILD_LIMIT);
      if (!exists(reference)) {
        Path log = Files.write(UserCache.folder("worker-image.log"), build.lines());
        throw new IOException(
            "cannot build image %s, which needs debian:trixie-slim and Debian's packages: see %s"
                .formatted(NAME, log));
      }
      return reference;
    } finally {
      context.delete();
    }
  }

  private static boolean exists(String reference) throws IOException {
    return DockerCommand.run("image", "inspect", reference).exitCode() == 0;
  }
}
