package dev.ordeal.simulator.linux;

import java.util.function.Consumer;

/** What a container has at a path in place of its image's files. */
public sealed interface Mount {
  /** Returns the absolute path in the container. */
  String path();

  /** A volume or a bind mount. */
  record OfVolume(String path, Volume volume, boolean readOnly) implements Mount {}

  /** A folder of the host's disk that the harness fills. It belongs to the container's user. */
  record HostFolder(String path, String name) implements Mount {}

  /** A folder in memory, which is empty at each start. */
  record Tmpfs(String path, int mode, Owner owner) implements Mount {
    public static final int OPEN_TO_ALL = 01777;

    public Tmpfs(String path) {
      this(path, OPEN_TO_ALL, Owner.ROOT);
    }
  }

  /** A Unix socket on which nobody listens. */
  record Socket(String path) implements Mount {}

  /**
   * A file that hands each line that is written to it to the harness, at once and whatever faults
   * there are. Every user can open, truncate and chmod it, and it always seems empty.
   *
   * @param reader must not use the simulation, except for its time
   */
  record Lines(String path, Consumer<String> reader) implements Mount {}
}
