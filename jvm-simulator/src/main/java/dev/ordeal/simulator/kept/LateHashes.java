package dev.ordeal.simulator.kept;

import dev.ordeal.simulator.thread.CurrentLoop;
import dev.ordeal.simulator.thread.Identities;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;

/**
 * Gives an object without an identity hash code one when a program first asks for it. Some objects,
 * such as interned strings, outlive the simulation, so they lose it again at its end.
 *
 * <p>No lambdas here: the JDK may ask while it links one.
 */
public final class LateHashes {
  private static final int FIRST_LIMIT = 1 << 12;

  private static List<WeakReference<Object>> given = new ArrayList<>();
  private static int limit = FIRST_LIMIT;

  private LateHashes() {}

  /** Gives an object without a hash code one from the seed, unless it must get the JVM's. */
  public static void identify(Object object) {
    if (HashKind.of(object) != HashKind.COMMON) {
      ClassHeaders.changeHash(object, Identities.nextLate());
      if (given.size() == limit) {
        given = living();
        limit = 2 * given.size() + FIRST_LIMIT;
      }
      // The process would otherwise keep the object alive.
      CurrentLoop.beginForJvm();
      given.add(new WeakReference<>(object));
      CurrentLoop.endForJvm();
    }
  }

  private static List<WeakReference<Object>> living() {
    List<WeakReference<Object>> living = new ArrayList<>();
    for (WeakReference<Object> each : given) {
      if (!each.refersTo(null)) {
        living.add(each);
      }
    }
    return living;
  }

  /** Takes all hash codes back, so that the next simulation finds what a new JVM has. */
  public static void forget() {
    for (WeakReference<Object> each : given) {
      Object object = each.get();
      if (object != null) {
        ClassHeaders.changeHash(object, 0);
      }
    }
    given = new ArrayList<>();
    limit = FIRST_LIMIT;
  }
}
