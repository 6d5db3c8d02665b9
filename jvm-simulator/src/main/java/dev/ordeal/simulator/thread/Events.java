package dev.ordeal.simulator.thread;

import dev.ordeal.simulator.event.ProgramEvent;
import java.util.Optional;

/** Tells the listener of a simulation what the calling thread does. */
public final class Events {
  private Events() {}

  /** Returns whether events of the caller are of interest; ask before a subject is worked out. */
  public static boolean areWatched() {
    ThreadLoop loop = CurrentLoop.get();
    return loop != null && loop.watches(Thread.currentThread());
  }

  /** Tells what the calling thread is about to do. Its process may end there. */
  public static void before(ProgramEvent.Kind kind, String subject) {
    tell(false, kind, subject, Optional.empty());
  }

  /** Tells what the calling thread has done. Its process may end there. */
  public static void after(ProgramEvent.Kind kind, String subject) {
    tell(true, kind, subject, Optional.empty());
  }

  /** Tells that the calling thread writes to a connection with this host, or has done so. */
  public static void send(boolean after, String thread, String peer) {
    tell(after, ProgramEvent.Kind.SEND, thread, Optional.of(peer));
  }

  private static void tell(
      boolean after, ProgramEvent.Kind kind, String subject, Optional<String> peer) {
    if (areWatched()) {
      ThreadLoop loop = CurrentLoop.get();
      loop.stopAt(new ProgramEvent(loop.current().owner().toString(), after, kind, subject, peer));
    }
  }
}
