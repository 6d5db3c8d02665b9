package dev.ordeal.simulator.linux;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What a stopped container has written, for a container with the same settings in any simulation.
 */
public final class DiskCopy {
  private record OfLayer(RealPath top, Path content, InodeTable.Saved inodes) {}

  private final List<OfLayer> layers = new ArrayList<>();

  /** The mounted files of the user that the container has looked for, even in vain. */
  private final Map<Path, String> stamps = new HashMap<>();

  /** Copies a container's files into a new folder. */
  public DiskCopy(ContainerFiles from, Path folder) throws IOException {
    Files.createDirectories(folder);
    for (Layer layer : from.mounts().layers()) {
      Path content = folder.resolve(String.valueOf(layers.size()));
      RealFolders.copy(layer.path(), content);
      layers.add(new OfLayer(layer.top(), content, layer.inodes().save()));
    }
    for (Mount.OfVolume mount : from.settings().volumes()) {
      for (Path source : mount.volume().source().stream().toList()) {
        stamps.put(source, stamp(source));
        for (Path input : mount.volume().layer().orElseThrow().inodes().lowerInputs()) {
          stamps.put(input, stamp(input));
        }
      }
    }
  }

  /** Unlike the time of modification, ctime cannot be set back. */
  private static String stamp(Path file) throws IOException {
    try {
      return Files.readAttributes(file, "unix:ctime,ino,size", LinkOption.NOFOLLOW_LINKS)
          .toString();
    } catch (FileSystemException missing) {
      return missing.getClass().getName();
    }
  }

  /** Returns whether the mounted files that the container has used are unchanged. */
  public boolean isCurrent() throws IOException {
    for (Map.Entry<Path, String> input : stamps.entrySet()) {
      if (!stamp(input.getKey()).equals(input.getValue())) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether no other container's writes can matter to this one, or the other way round. */
  public static boolean fits(ContainerFiles container) {
    return container.settings().volumes().stream()
        .filter(mount -> mount.volume().isShared())
        .allMatch(mount ->
            mount.readOnly()
                && mount.volume().source().isPresent()
                && !mount.volume().layer().orElseThrow().isWritten());
  }

  /** Replaces the files of a container that {@link #fits} and has not started yet. */
  public void restore(ContainerFiles to) throws IOException {
    List<Layer> shared =
        to.settings().volumes().stream()
            .map(Mount.OfVolume::volume)
            .filter(Volume::isShared)
            .flatMap(volume -> volume.layer().stream())
            .toList();
    for (int i = 0; i < layers.size(); i++) {
      Layer layer = to.mounts().layers().get(i);
      OfLayer saved = layers.get(i);
      if (!shared.contains(layer)) {
        layer.inodes().disk().commit();
        RealFolders.delete(layer.path());
        RealFolders.copy(saved.content(), layer.path());
        layer.inodes().restore(saved.inodes(), name -> name.moved(saved.top(), layer.top()));
      }
    }
  }
}
