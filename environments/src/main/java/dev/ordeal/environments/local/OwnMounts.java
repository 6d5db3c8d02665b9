package dev.ordeal.environments.local;

import java.util.ArrayList;
import java.util.List;

/** Runs commands in a mount namespace of their own. */
final class OwnMounts {
  private OwnMounts() {}

  /**
   * Returns the beginning of the command line.
   *
   * <p>The namespace begins with a copy of all mounts of this machine, also of the disks of
   * containers. File systems that are unmounted on this machine must disappear there too: as long
   * as a copy is left, a disk that has lost its power cannot be mounted again.
   */
  static List<String> command() {
    return new ArrayList<>(List.of("unshare", "--mount", "--propagation", "slave"));
  }
}
