package dev.ordeal.harness.environment.docker;

import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.ContainerMount;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps a trial from starting a second server on the files of one that the user has running. */
final class SharedData {
  private static final String FILES = ComposeProject.PROJECT + ".config_files";

  private SharedData() {}

  /** Returns why a Compose file cannot be started beside these containers. */
  static Optional<String> refusal(ComposeFile file, List<Container> containers) {
    for (Container container : containers) {
      String project = container.getLabels().get(ComposeProject.PROJECT);
      boolean sameFile =
          Stream.of(container.getLabels().getOrDefault(FILES, "").split(",", -1))
              .filter(name -> !name.isEmpty())
              .anyMatch(name -> isAmong(origin(container, name), file));
      if (sameFile && "running".equals(container.getState())) {
        for (ContainerMount mount : container.getMounts()) {
          if (Boolean.TRUE.equals(mount.getRw()) && isShared(mount, project)) {
            return Optional.of(
                ("%s runs already as the project %s and writes to %s, as the trial's nodes would:"
                        + " stop it, or join it with --project")
                    .formatted(
                        file, project, isFolder(mount) ? mount.getSource() : mount.getName()));
          }
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the path of a Compose file. Compose 1 records it as given, perhaps without its folder.
   */
  private static Path origin(Container container, String name) {
    String folder = container.getLabels().getOrDefault(ComposeProject.PROJECT + ".working_dir", "");
    return Path.of(name).isAbsolute()
        ? Path.of(name)
        : Path.of(folder).resolve(Path.of(name).getFileName());
  }

  private static boolean isAmong(Path used, ComposeFile file) {
    return file.files().stream()
        .anyMatch(each -> each.toAbsolutePath().normalize().equals(used.normalize()));
  }

  private static boolean isFolder(ContainerMount mount) {
    return mount.getName() == null || mount.getName().isEmpty();
  }

  /**
   * Returns whether another project would use the same mount. Anonymous volumes, and volumes
   * prefixed with the project's name, belong to one project only.
   */
  private static boolean isShared(ContainerMount mount, String project) {
    return isFolder(mount)
        ? mount.getSource() != null && !mount.getSource().isEmpty()
        : !mount.getName().startsWith(project + "_") && !mount.getName().matches("[0-9a-f]{64}");
  }
}
