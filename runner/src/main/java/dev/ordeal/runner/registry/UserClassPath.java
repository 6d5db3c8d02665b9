package dev.ordeal.runner.registry;

import dev.ordeal.targetapi.shell.Shell;

/**
 * The class path that a user gave with {@code --classpath}. Commands that repeat a trial must name
 * it again, or they would not know the user's classes.
 */
public final class UserClassPath {
  /** The system property that holds it, as it was given. */
  public static final String PROPERTY = "ordeal.classpath";

  /** The system property that holds its jars and folders, with absolute paths. */
  public static final String FILES_PROPERTY = "ordeal.classpath.files";

  private UserClassPath() {}

  /** Returns {@code --classpath PATH} with a blank in front, or nothing if none was given. */
  public static String option() {
    String path = System.getProperty(PROPERTY);
    return path == null ? "" : " --classpath " + Shell.quoted(path);
  }
}
