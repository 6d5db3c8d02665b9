package dev.ordeal.testing;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Skips a test if the machine lacks a {@link Prerequisite}, as far as {@link SkipRules} allow that.
 */
public final class Needs {
  private Needs() {}

  /** Finds a tool, or throws with the reason why it is missing. */
  @FunctionalInterface
  public interface Finder<T, E extends Exception> {
    /** Returns the tool. */
    T find() throws E;
  }

  /** Throws with the reason if a tool is missing. */
  @FunctionalInterface
  public interface Check<E extends Exception> {
    /** Looks for the tool. */
    void run() throws E;
  }

  /** Skips the test with a reason, unless a prerequisite is met. */
  public static void that(Prerequisite prerequisite, boolean isMet, String reason) {
    if (!isMet) {
      throw new MissingPrerequisite(prerequisite, reason);
    }
  }

  /** Skips the test if there is a reason why a prerequisite is not met. */
  public static void noObstacle(Prerequisite prerequisite, Optional<String> obstacle) {
    if (obstacle.isPresent()) {
      throw new MissingPrerequisite(prerequisite, obstacle.get());
    }
  }

  /** Skips the test for an ordinary user. */
  public static void root() {
    that(
        Prerequisite.ROOT, System.getProperty("user.name").equals("root"), "this user is not root");
  }

  /** Skips the test unless it can mount the image of a disk. */
  public static void loopDevices() {
    root();
    that(Prerequisite.DEVICES, Files.exists(Path.of("/dev/loop-control")), "no loop devices");
  }

  /** Returns the simulator's JVM: {@code Needs.jdk25(SimulatorJvm::find)}. */
  public static <T> T jdk25(Finder<T, IllegalStateException> finder) {
    return tool(Prerequisite.JDK_25, IllegalStateException.class, finder);
  }

  /**
   * Returns the tool.
   *
   * @param missing the exception that skips the test; any other one fails it
   */
  public static <T, E extends Exception> T tool(
      Prerequisite prerequisite, Class<E> missing, Finder<T, E> finder) {
    try {
      return finder.find();
    } catch (Exception e) {
      if (e instanceof RuntimeException other && !missing.isInstance(e)) {
        throw other;
      }
      throw new MissingPrerequisite(prerequisite, e.getMessage());
    }
  }

  /** Does the same for a check that returns nothing. */
  public static <E extends Exception> void check(
      Prerequisite prerequisite, Class<E> missing, Check<E> check) {
    tool(
        prerequisite,
        missing,
        () -> {
          check.run();
          return check;
        });
  }
}
