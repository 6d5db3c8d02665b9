package dev.ordeal.simulator.linux;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The mounts of a program that is in no container: it sees the real machine, read-only. */
final class MachineMounts {
  private static final Pattern PRIVATE = Pattern.compile("^(/tmp|/run|/dev/shm)/[^/]+");

  private MachineMounts() {}

  static Mounts of(HostFiles files, Command command) {
    Mounts mounts =
        new Mounts(files.machineFolder(), new RealPath(RealPath.Area.OUTSIDE, ""), true);
    mounts.add(Mounts.HOME, new RealPath(RealPath.Area.DISK, "."), AttributeCalls.DEVICE, false);
    mounts.add(
        "/tmp",
        new RealPath(RealPath.Area.DISK, "./" + Command.TEMPORARY),
        AttributeCalls.DEVICE,
        false);
    mounts.addInMemory("/dev/shm");
    mounts.addInMemory("/run");
    GeneratedFiles.IN_ETC.forEach(mounts::addGenerated);
    Unsimulated.get(() -> shown(files, command)).forEach(mounts::addReal);
    return mounts;
  }

  /**
   * Returns the real entries of private folders that hold files of the command, since programs are
   * installed there too.
   */
  private static List<String> shown(HostFiles files, Command command) {
    Function<String, Path> real = path -> files.path(new RealPath(RealPath.Area.OUTSIDE, path));
    // A text is a path, which may have blanks, or a line for a shell.
    Stream<String> named =
        command
            .texts()
            .flatMap(text ->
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
}
