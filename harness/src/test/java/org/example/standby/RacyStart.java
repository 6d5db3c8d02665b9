package org.example.standby;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** A {@link StandbyServer} that does not start if two of its threads lose an update. */
public final class RacyStart {
  private static int count;

  private RacyStart() {}

  /** Takes whether only a restart has the race, and the server's arguments. */
  public static void main(String[] arguments) throws Exception {
    if (!Boolean.parseBoolean(arguments[0]) || Files.exists(Path.of(arguments[1], "started"))) {
      Path broken = Path.of(arguments[1], "broken");
      for (int round = 1; round <= 3; round++) {
        Thread other = new Thread(RacyStart::add);
        other.start();
        add();
        other.join();
      }
      if (count != 24 || Files.exists(broken)) {
        Files.writeString(broken, "");
        throw new IllegalStateException("an update is lost");
      }
    }
    StandbyServer.main(Arrays.copyOfRange(arguments, 1, arguments.length));
  }

  private static void add() {
    count++;
    count++;
    count++;
    count++;
  }
}
