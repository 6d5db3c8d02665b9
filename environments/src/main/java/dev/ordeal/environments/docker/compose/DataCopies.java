package dev.ordeal.environments.docker.compose;

import com.github.dockerjava.api.exception.BadRequestException;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Mount;
import com.github.dockerjava.api.model.MountType;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.LaunchProgress;
import dev.ordeal.environments.docker.cluster.EngineError;
import dev.ordeal.environments.docker.cluster.Exec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Copies the user's data into volumes that are removed with the trial's project. A container does
 * it, because the files belong to any user and must keep their owners.
 */
final class DataCopies {
  private static final Duration LIMIT = Duration.ofMinutes(10);

  /** A copy of files that were changing may be in a state that no crash could leave. */
  private static final String SCRIPT =
      """
      [ -e /from ] || exec mkdir /to/copy
      [ "$(du -sk /from | cut -f1)" -le 1048576 ] || { echo 'it is larger than 1 GiB' >&2; exit 1; }
      state() { find /from -printf '%p %s %C@\\n' | cksum; }
      for attempt in 1 2 3; do
        rm -rf /to/copy
        before=$(state)
        cp -a /from /to/copy
        code=$?
        [ "$before" = "$(state)" ] || continue
        find /to/copy -type s -delete
        find /to/copy -type f -print -quit
        exit $code
      done
      echo 'something keeps writing to it' >&2
      exit 1
      """;

  private final OwnProject project;
  private final HelperContainers helpers;
  private final Sharing sharing;
  private final LaunchProgress progress;
  private final Set<String> withFiles = new LinkedHashSet<>();
  private int count;

  DataCopies(
      OwnProject project, HelperContainers helpers, Sharing sharing, LaunchProgress progress) {
    this.project = project;
    this.helpers = helpers;
    this.sharing = sharing;
    this.progress = progress;
  }

  /** Returns how the names of a project's copies begin. */
  static String prefix(OwnProject project) {
    return project.name() + "-copy-";
  }

  /** Returns where the engine has a copy of a file or folder; an empty folder if it is missing. */
  Path ofPath(String path) throws EnvironmentException {
    try {
      return copy(path, Optional.of(new Mount().withType(MountType.BIND)));
    } catch (BadRequestException e) {
      // Only the engine can tell: this user may not be allowed to look.
      if (!EngineError.of(e).contains("does not exist")) {
        throw e;
      }
      return copy(path, Optional.empty());
    }
  }

  /** Returns where the engine has a copy of a volume; an empty folder if it is missing. */
  Path ofVolume(String name) throws EnvironmentException {
    try {
      project.client().inspectVolumeCmd(name).exec();
    } catch (NotFoundException missing) {
      return copy(name, Optional.empty());
    }
    return copy(name, Optional.of(new Mount().withType(MountType.VOLUME)));
  }

  private Path copy(String name, Optional<Mount> source) throws EnvironmentException {
    progress.at("copying data for the trial", name);
    String volume = prefix(project) + count++;
    String folder =
        project
            .client()
            .createVolumeCmd()
            .withName(volume)
            .withLabels(Map.of(ProjectContainers.PROJECT, project.name()))
            .exec()
            .getMountpoint();
    List<Mount> mounts = new ArrayList<>();
    mounts.add(new Mount().withType(MountType.VOLUME).withSource(volume).withTarget("/to"));
    source.ifPresent(
        from -> mounts.add(from.withSource(name).withTarget("/from").withReadOnly(true)));
    String helper = helpers.mounting(mounts);
    try {
      if (!new Exec(project.client()).run(helper, LIMIT, List.of("sh", "-c", SCRIPT)).isEmpty()) {
        withFiles.add(name);
      }
      return Path.of(folder, "copy");
    } catch (Exec.ExecFailure e) {
      throw sharing.refusal(
          "cannot copy %s for the trial (%s)".formatted(name, e.getMessage()), List.of(name));
    } finally {
      helpers.remove(helper);
    }
  }

  /** Says which data the nodes began with, if any. */
  Optional<String> note() {
    return withFiles.isEmpty()
        ? Optional.empty()
        : Optional.of("the trial ran on a copy of " + String.join(", ", withFiles));
  }
}
