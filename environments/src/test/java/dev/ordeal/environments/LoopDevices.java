package dev.ordeal.environments;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The loop devices of this machine, on which trials have their disks. */
public final class LoopDevices {
  private LoopDevices() {}

  /** Returns the files behind those that belong to a trial. */
  public static List<String> of(String trial) throws IOException {
    try (Stream<Path> devices = Files.list(Path.of("/sys/block"))) {
      return devices
          .map(LoopDevices::backingFile)
          .filter(file -> file.contains(trial + "-"))
          .toList();
    }
  }

  private static String backingFile(Path device) {
    try {
      return Files.readString(device.resolve("loop/backing_file"));
    } catch (IOException notInUse) {
      return "";
    }
  }
}
