package dev.ordeal.simulator.linux;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Maps the paths that a program sees, which are the same in every run, to real ones. */
final class Mounts {
  static final String HOME = Command.HOME;
  private static final String TEMPORARY = "/tmp";
  private static final List<String> IN_MEMORY = List.of("/dev/shm", "/run");
  private static final List<String> GENERATED = List.of("/proc", "/sys", "/dev");
  private static final String REAL_TEMPORARY = "./" + Command.TEMPORARY;
  private static final Pattern PRIVATE = Pattern.compile("^(/tmp|/run|/dev/shm)/[^/]+");

  private final String machine;

  /**
   * The real entries of private folders that hold files of the command, since programs are
   * installed there too.
   */
  private final List<String> shown;

  Mounts(HostFiles files, Command command) {
    machine = files.machineFolder().text();
    shown = Unsimulated.get(() -> shown(files, command));
  }

  private static List<String> shown(HostFiles files, Command command) {
    Function<String, Path> real = path -> files.path(new RealPath(RealPath.Area.OUTSIDE, path));
    // A text is a path, which may have blanks, or a line for a shell.
    Stream<String> named =
        command
            .texts()
            .flatMap(
                text ->
                    Stream.of("[=:]", "[=:,;\\s'\"]")
                        .flatMap(between -> Stream.of(text.split(between, -1))))
            .filter(PRIVATE.asPredicate())
            .filter(path -> Files.isRegularFile(real.apply(path)));
    return Stream.concat(
            named, command.folders().filter(path -> Files.isDirectory(real.apply(path))))
        .flatMap(path -> PRIVATE.matcher(path).results())
        .map(MatchResult::group)
        .distinct()
        .toList();
  }

  /** Returns the real path for an absolute one without links and dots. */
  RealPath real(String seen) {
    if (RealPath.isWithin(seen, HOME)) {
      return new RealPath(RealPath.Area.DISK, "." + seen.substring(HOME.length()));
    }
    if (isWithin(seen, shown) || Device.NAMES.contains(seen)) {
      return new RealPath(RealPath.Area.OUTSIDE, seen);
    }
    if (RealPath.isWithin(seen, TEMPORARY)) {
      return new RealPath(RealPath.Area.DISK, REAL_TEMPORARY + seen.substring(TEMPORARY.length()));
    }
    if (isWithin(seen, IN_MEMORY)) {
      return new RealPath(RealPath.Area.MEMORY, machine + seen);
    }
    return isWithin(seen, GENERATED) || GeneratedFiles.replaces(seen)
        ? new RealPath(RealPath.Area.GENERATED, machine + seen)
        : new RealPath(RealPath.Area.OUTSIDE, seen);
  }

  /** Returns whether a path is that of a folder which is empty at each start. */
  static boolean isTopInMemory(String seen) {
    return IN_MEMORY.contains(seen);
  }

  /** Returns a name for a file in memory that no folder has. */
  RealPath unlisted(String name) {
    return new RealPath(RealPath.Area.MEMORY, machine + "/" + name);
  }

  String seen(RealPath real) {
    return switch (real.area()) {
      case DISK ->
          RealPath.isWithin(real.text(), REAL_TEMPORARY)
              ? TEMPORARY + real.text().substring(REAL_TEMPORARY.length())
              : HOME + real.text().substring(1);
      case MEMORY, GENERATED -> real.text().substring(machine.length());
      case OUTSIDE -> real.text();
    };
  }

  private static boolean isWithin(String path, List<String> folders) {
    for (String folder : folders) {
      if (RealPath.isWithin(path, folder)) {
        return true;
      }
    }
    return false;
  }
}
