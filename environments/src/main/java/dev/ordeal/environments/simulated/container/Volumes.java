package dev.ordeal.environments.simulated.container;

import dev.ordeal.simulator.linux.Volume;
import dev.ordeal.targetapi.installed.SharedFiles;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The volumes of one simulation. Containers that ask for the same one share it. */
public final class Volumes {
  private final Map<String, Volume> byName = new HashMap<>();
  private final Map<Path, Volume> bySource = new HashMap<>();

  public Volume named(String name) {
    return byName.computeIfAbsent(name, Volume::named);
  }

  /** Lets the name stand for a new volume from now on; returns whether there was one. */
  public boolean remove(String name) {
    return byName.remove(name) != null;
  }

  /** Returns the volume that stands for a real file or folder, which is never changed. */
  public Volume copyOf(Path source) {
    SharedFiles.willRead(List.of(source));
    return bySource.computeIfAbsent(source, Volume::copyOf);
  }
}
