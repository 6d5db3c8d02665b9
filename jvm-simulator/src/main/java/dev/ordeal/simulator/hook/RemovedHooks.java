package dev.ordeal.simulator.hook;

import javax.security.auth.Subject;

/** Methods that programs written for JDK 11 to 21 call, but that JDK 25 rejects or has removed. */
public final class RemovedHooks {
  private RemovedHooks() {}

  /** Returns whether the caller is simulated, and so is spared the JDK's exception. */
  public static boolean accepts() {
    return Running.process() != null;
  }

  /** Like {@link #accepts}, for installing a security manager. The manager is never consulted. */
  public static boolean acceptsManager(Object manager) {
    if (accepts() && manager != null) {
      Running.loop().note("the program's security manager is never asked, since JDK 25 has none");
    }
    return accepts();
  }

  /** Returns the subject of {@code Subject.doAs}; null if there is none. */
  public static Subject subject() {
    return accepts() ? Subject.current() : null;
  }

  /** Does what this method of {@code sun.misc.Unsafe} did until JDK 21. */
  @Replaces(type = "sun/misc/Unsafe")
  public static void ensureClassInitialized(Object unsafe, Class<?> type) {
    try {
      Class.forName(type.getName(), true, type.getClassLoader());
    } catch (ClassNotFoundException e) {
      // A hidden class, which is initialised by its first use.
    }
  }

  /** Returns true, since it does no harm to initialise a class again. */
  @Replaces(type = "sun/misc/Unsafe")
  public static boolean shouldBeInitialized(Object unsafe, Class<?> type) {
    return true;
  }
}
