package dev.ordeal.targetapi.installed;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of this machine that simulations use, and that a worker's container must therefore
 * mount. A launcher that names them early saves its workers a restart.
 */
public final class SharedFiles {
  private static final Set<Path> READ = new ConcurrentSkipListSet<>();
  private static final Set<Path> STORES = new ConcurrentSkipListSet<>();

  private static final Pattern PATH = Pattern.compile("(?<![\\w./-])/[\\w.@+-]++/[\\w./@+-]++");

  /** A container has its own programs and devices. */
  private static final Pattern OF_SYSTEM =
      Pattern.compile(
          "/(usr(?!/(share|local)/.)|s?bin|lib|lib64|dev|proc|sys|run|var/run|Library)(/.*)?");

  private SharedFiles() {}

  /** Returns the absolute paths in arguments or settings. */
  public static List<Path> namedIn(Stream<String> texts) {
    return texts
        .flatMap(text -> PATH.matcher(text).results())
        .map(MatchResult::group)
        .filter(OF_SYSTEM.asMatchPredicate().negate())
        .map(Path::of)
        .toList();
  }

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
      throw new IllegalStateException(e.getMessage(), e);
    }
  }

  /** Names a run that a worker will write, or a store in which such runs will be created. */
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
