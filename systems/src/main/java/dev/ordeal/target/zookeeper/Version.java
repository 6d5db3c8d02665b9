package dev.ordeal.target.zookeeper;

import dev.ordeal.harness.target.VersionStep;
import java.util.regex.Pattern;

/** Knows what differs between versions of ZooKeeper. */
final class Version {
  private static final Pattern FORM = Pattern.compile("3\\.\\d{1,3}\\.\\d{1,3}(-[\\w.-]+)?");

  private Version() {}

  /**
   * Returns the text if it is written like a version.
   *
   * @throws IllegalArgumentException if it is not, with one line
   */
  static String parse(String text) {
    if (!FORM.matcher(text).matches()) {
      throw new IllegalArgumentException("expected a version such as 3.9.4, found '" + text + "'");
    }
    return text;
  }

  /**
   * Refuses versions before 3.8.2, whose servers exchange IP addresses even if they are configured
   * with names. On this machine their elections would go past the links, and no partition could
   * stop them.
   */
  static void requireNames(String version) {
    if (isBefore(version, "3.8.2")) {
      throw new IllegalArgumentException(
          "ZooKeeper "
              + version
              + " cannot be partitioned on local, because its servers find each other by IP"
              + " address. Use version 3.8.2 or newer, or --on docker.");
    }
  }

  static boolean isBefore(String version, String other) {
    return new VersionStep(version, other).isForward();
  }
}
