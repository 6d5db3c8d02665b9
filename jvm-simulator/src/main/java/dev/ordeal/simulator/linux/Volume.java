package dev.ordeal.simulator.linux;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Files that outlive a container, within one simulation. They lie on the disk of the first host
 * whose container mounts this object, and all hosts that mount it see the same files.
 */
public final class Volume {
  private final String name;
  private final Optional<Path> source;
  private final List<HostFiles> hosts = new ArrayList<>();
  private Optional<Layer> layer = Optional.empty();

  private Volume(String name, Optional<Path> source) {
    this.name = name;
    this.source = source;
  }

  /** Returns a new one, which begins with what the image has where it is first mounted. */
  public static Volume named(String name) {
    return new Volume(name, Optional.empty());
  }

  /**
   * Returns a new one for a bind mount. It begins as a real file or folder, which is never changed,
   * or as an empty folder if that is missing.
   */
  public static Volume copyOf(Path source) {
    return new Volume(source.toString(), Optional.of(source.toAbsolutePath()));
  }

  @Override
  public String toString() {
    return name;
  }

  /** Returns the real file or folder of a bind mount. */
  public Optional<Path> source() {
    return source;
  }

  /** Returns its files; empty until it is first mounted. */
  Optional<Layer> layer() {
    return layer;
  }

  void mounted(HostFiles host, Layer files) {
    layer = Optional.of(files);
    if (!hosts.contains(host)) {
      hosts.add(host);
    }
  }

  boolean isShared() {
    return hosts.size() > 1;
  }
}
