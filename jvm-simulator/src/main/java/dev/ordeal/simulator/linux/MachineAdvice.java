package dev.ordeal.simulator.linux;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Says what is wrong with the real folders that hold the files of simulated nodes. */
public final class MachineAdvice {
  /** Moves the files of nodes. */
  public static final String OTHER_FOLDER =
      "choose another temporary folder with ORDEAL_JAVA_OPTIONS=-Djava.io.tmpdir=DIR";

  private MachineAdvice() {}

  /** Returns what to do if a node's file cannot be written. */
  public static String onFailedWrite() {
    return "nodes keep their files in the temporary folder "
        + System.getProperty("java.io.tmpdir")
        + ": if it is full, make room, or "
        + OTHER_FOLDER;
  }

  /** Returns the mount point of a file, if no program can be run from there. */
  public static Optional<String> noexecMount(Path file) {
    try {
      String real = file.toRealPath() + "/";
      Optional<String> found = Optional.empty();
      int longest = 0;
      for (String line :
          Files.readAllLines(Path.of("/proc/self/mounts"), StandardCharsets.ISO_8859_1)) {
        String[] fields = line.split(" ", -1);
        String point = fields[1].replace("\\040", " ");
        if (real.startsWith(point + "/") && point.length() >= longest) {
          longest = point.length();
          found =
              Optional.of(point)
                  .filter(any -> List.of(fields[3].split(",", -1)).contains("noexec"));
        }
      }
      return found;
    } catch (IOException unknown) {
      return Optional.empty();
    }
  }
}
