package dev.ordeal.targetapi.maven;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.history.text.Sha256;
import dev.ordeal.simulator.Simulation;
import dev.ordeal.targetapi.installed.UserCache;
import dev.ordeal.targetapi.installed.WorkerLauncher;
import dev.ordeal.targetapi.log.Log;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the jars of Maven artifacts and of all that they need at run time. The list of jars is
 * remembered in a folder, because resolving it takes a second or more even if nothing is missing.
 */
public final class MavenArtifacts {
  private static final Log LOG = Log.of(MavenArtifacts.class);

  /** Versions that can mean other files tomorrow: snapshots, ranges, LATEST and RELEASE. */
  private static final Pattern CHANGING = Pattern.compile(".*(-SNAPSHOT|[\\[(,].*|LATEST|RELEASE)");

  private final Path lists;

  /** Remembers lists of jars in this folder. */
  MavenArtifacts(Path lists) {
    this.lists = lists;
  }

  /** Remembers lists of jars where this user's programs keep such files. */
  public static MavenArtifacts ofThisUser() {
    return new MavenArtifacts(UserCache.folder("class-paths"));
  }

  /**
   * Returns the jars, in the order of a class path.
   *
   * @param coordinates {@code group:artifact:version} each
   * @param exclusions {@code group:artifact} each; either may be {@code *}
   * @throws IllegalStateException if an artifact cannot be found, with one line that names it
   */
  public List<Path> resolve(List<String> coordinates, List<String> exclusions) {
    if (coordinates.stream().anyMatch(each -> CHANGING.matcher(each).matches())) {
      return resolveAnew(coordinates, exclusions);
    }
    Path list = list(coordinates, exclusions);
    Optional<List<Path>> known = read(list);
    if (known.isPresent()) {
      return known.get();
    }
    List<Path> jars = resolveAnew(coordinates, exclusions);
    write(list, jars);
    return jars;
  }

  /**
   * Returns the published versions of an artifact, from the oldest.
   *
   * @param range such as {@code group:artifact:[1.0,2.0]}
   * @throws IllegalStateException if they cannot be listed, with one line
   */
  public static List<String> versions(String range) {
    return MavenResolver.versions(range);
  }

  private static List<Path> resolveAnew(List<String> coordinates, List<String> exclusions) {
    Optional<WorkerLauncher> launcher = WorkerLauncher.OF_THIS_JVM.get();
    if (launcher.isPresent()) {
      try {
        return launcher.get().resolve(coordinates, exclusions);
      } catch (IOException e) {
        throw new IllegalStateException(e.getMessage(), e);
      }
    }
    return Simulation.isAvailable()
        ? OtherJvm.resolve(coordinates, exclusions)
        : MavenResolver.resolve(coordinates, exclusions);
  }

  /** Returns whether {@link #resolve} has found these jars before. */
  boolean knows(List<String> coordinates, List<String> exclusions) {
    return read(list(coordinates, exclusions)).isPresent();
  }

  private Path list(List<String> coordinates, List<String> exclusions) {
    byte[] hash = Sha256.of(coordinates + " without " + exclusions);
    return lists.resolve(HexFormat.of().formatHex(hash, 0, 16) + ".txt");
  }

  /** Returns the jars of a list; empty if there is no list, or a jar is gone. */
  private static Optional<List<Path>> read(Path list) {
    List<Path> jars = new ArrayList<>();
    try {
      for (String line : Files.readAllLines(list, UTF_8)) {
        jars.add(Path.of(line));
      }
    } catch (IOException e) {
      return Optional.empty();
    }
    return Optional.of(jars).filter(all -> all.stream().allMatch(Files::isRegularFile));
  }

  private static void write(Path list, List<Path> jars) {
    try {
      Files.createDirectories(list.getParent());
      // Another process may read or write the same list.
      Path written = Files.createTempFile(list.getParent(), "new", ".txt");
      Files.write(written, jars.stream().map(Path::toString).toList(), UTF_8);
      Files.move(written, list, java.nio.file.StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      LOG.info("cannot remember a class path, so it will be resolved again: {}", e.toString());
    }
  }
}
