package dev.ordeal.harness.target;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What can happen to a service whose pods a controller keeps running. */
public enum PodFault {
  KILL_CONTAINER,
  EVICT,
  ROLL_OUT,
  /** The only one that lasts until the service is brought back. */
  SCALE_DOWN;

  /** Returns its name in a scenario, in a history and on the command line. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public static Optional<PodFault> named(String word) {
    return Stream.of(values()).filter(each -> each.word().equals(word)).findFirst();
  }
}
