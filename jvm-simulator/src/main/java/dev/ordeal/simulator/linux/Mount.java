package dev.ordeal.simulator.linux;

import java.nio.file.Path;

/** What a container has at a path in place of its image's files. */
public sealed interface Mount {
  /** Returns the absolute path in the container. */
  String path();

  /** A volume or a bind mount. */
  record OfVolume(String path, Volume volume, boolean readOnly) implements Mount {}

  /** A folder in memory, which is empty at each start. */
  record Tmpfs(String path) implements Mount {}

  /**
   * A real folder of the harness, to which every user can write and which no fault harms. Whoever
   * reads it must follow no links.
   */
  record Output(String path, Path folder) implements Mount {}
}
