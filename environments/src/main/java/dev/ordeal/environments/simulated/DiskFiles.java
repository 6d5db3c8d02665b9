package dev.ordeal.environments.simulated;

import java.io.FileNotFoundException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The files of a disk by name: as they are now, and as of the last fsync of the directory. */
final class DiskFiles {
  final NavigableMap<String, DiskFile> names = new TreeMap<>();
  final NavigableMap<String, DiskFile> forcedNames = new TreeMap<>();

  DiskFile existing(String name) throws FileNotFoundException {
    DiskFile file = names.get(name);
    if (file == null) {
      throw new FileNotFoundException(name);
    }
    return file;
  }

  void forceDirectory() {
    forcedNames.clear();
    forcedNames.putAll(names);
  }

  /** Chooses a random bit that survives power loss; null if there is none. */
  BitPosition randomDurableBit(SimRandom random) {
    long total = forcedNames.values().stream().mapToLong(DiskFile::keptBytes).sum();
    if (total == 0) {
      return null;
    }
    long at = random.between(0, total - 1);
    for (Map.Entry<String, DiskFile> each : forcedNames.entrySet()) {
      int kept = each.getValue().keptBytes();
      if (at < kept) {
        return new BitPosition(each.getKey(), (int) at, (int) random.between(0, Byte.SIZE - 1L));
      }
      at -= kept;
    }
    throw new IllegalStateException("a place beyond all files");
  }

  /** Flips a bit; returns false if it no longer exists. */
  boolean flip(BitPosition position) {
    DiskFile file = names.get(position.file());
    return file != null && file.flip(position.offset(), position.bit());
  }
}
