package dev.ordeal.environments;

/** Runs an action if the JVM ends, as on Ctrl-C, between {@link #install} and {@link #close}. */
public final class ShutdownHook implements AutoCloseable {
  private final Thread thread;

  public ShutdownHook(Runnable action) {
    thread = new Thread(action, "ordeal-shutdown");
  }

  /** Throws {@link IllegalStateException} if the JVM is ending already. */
  public void install() {
    Runtime.getRuntime().addShutdownHook(thread);
  }

  @Override
  public void close() {
    try {
      Runtime.getRuntime().removeShutdownHook(thread);
    } catch (IllegalStateException alreadyEnding) {
      // The action is running.
    }
  }
}
