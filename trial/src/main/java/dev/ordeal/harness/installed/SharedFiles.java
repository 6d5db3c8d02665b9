package dev.ordeal.harness.installed;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * The files of this machine that simulations use, and that a worker's container must therefore
 * mount. A launcher that names them early saves its workers a restart.
 */
public final class SharedFiles {
  private static final Set<Path> READ = new ConcurrentSkipListSet<>();
  private static final Set<Path> STORES = new ConcurrentSkipListSet<>();

  private SharedFiles() {}

  /** Call it before these files or folders are read, and not in a simulated thread. */
  public static void willRead(List<Path> files) {
    List<Path> absolute = files.stream().map(file -> file.toAbsolutePath().normalize()).toList();
    Optional<WorkerLauncher> launcher = WorkerLauncher.OF_THIS_JVM.get();
    try {
      if (launcher.isPresent()) {
        launcher.get().share(absolute);
      } else {
        READ.addAll(absolute);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  /** Names a run store that workers may write to. */
  public static void willStoreIn(Path store) {
    STORES.add(store.toAbsolutePath().normalize());
  }

  public static List<Path> read() {
    return List.copyOf(READ);
  }

  public static List<Path> stores() {
    return List.copyOf(STORES);
  }
}
