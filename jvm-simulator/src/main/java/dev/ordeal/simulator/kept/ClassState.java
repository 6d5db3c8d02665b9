package dev.ordeal.simulator.kept;

import dev.ordeal.simulator.thread.Pinning;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Initialises a kept class once in each process, as the JVM does once for all. The class holds it
 * in a constant, and rewritten code calls {@link #ensure} wherever the JVM would initialise it.
 */
public final class ClassState {
  /** Begins the names of the members that rewriting adds; reflection does not show them. */
  public static final String ADDED = "$kept$";

  /** The method that was the class initialiser. */
  public static final String INITIALISER = ADDED + "clinit";

  private static final MethodType PLAIN = MethodType.methodType(void.class);

  private record Slot(long offset, char type, Object first) {}

  private final Class<?> type;
  private final ClassShape shape;
  private final List<ClassState> before;
  private final Map<String, Slot> slots = new HashMap<>();
  private MethodHandle initialiser;

  /** Also set while the initialiser runs: no other thread does meanwhile. */
  private boolean ready;

  /** What the initialiser threw in this process; null if nothing. */
  private Error failure;

  ClassState(Class<?> type, ClassShape shape, List<ClassState> before) {
    this.type = type;
    this.shape = shape;
    this.before = before;
    for (ClassShape.Variable each : shape.variables()) {
      Object first = each.first() instanceof String text ? text.intern() : each.first();
      long offset = Memory.offset(type, each.name());
      slots.put(each.name(), new Slot(offset, each.descriptor().charAt(0), first));
    }
  }

  /** Returns the state of the caller; all that is left for the JVM's initialiser to do. */
  public static ClassState of(MethodHandles.Lookup caller) {
    Class<?> type = caller.lookupClass();
    return Keeping.of(type.getClassLoader()).state(type);
  }

  /** Initialises the class unless this process has done so. */
  public void ensure() {
    if (!ready) {
      initialise();
    }
  }

  /**
   * The same where the JDK has the JVM initialise a class. That does nothing within the JVM's own
   * initialiser of the class, to which the flight recorder adds such a call for each event.
   */
  void ensureForJdk() {
    if (!ready && Memory.initialiseForJvm(type)) {
      initialise();
    }
  }

  private void initialise() {
    if (failure != null) {
      throw (Error)
          new NoClassDefFoundError("Could not initialize class " + type.getName())
              .initCause(failure);
    }
    ready = true;
    try {
      Pinning.pin();
      try {
        for (ClassState each : before) {
          each.ensure();
        }
        if (shape.hasInitialiser()) {
          initialiser().invokeExact();
        }
      } finally {
        Pinning.unpin();
      }
    } catch (Throwable e) {
      ready = false;
      failure = e instanceof Error error ? error : new ExceptionInInitializerError(e);
      throw failure;
    }
  }

  private MethodHandle initialiser() throws ReflectiveOperationException {
    if (initialiser == null) {
      initialiser =
          MethodHandles.privateLookupIn(type, MethodHandles.lookup())
              .findStatic(type, INITIALISER, PLAIN);
    }
    return initialiser;
  }

  /** Writes a final field, which the JVM allows only to a real initialiser since Java 9. */
  public static void put(Object value, ClassState state, String field) {
    Slot slot = state.slots.get(field);
    Memory.put(state.type, slot.offset(), slot.type(), value);
  }

  /** The same for a class that need not be kept. */
  public static void put(Object value, Class<?> owner, String field, String descriptor) {
    Memory.put(owner, Memory.offset(owner, field), descriptor.charAt(0), value);
  }

  /** Makes the class uninitialised. */
  void reset() {
    if (ready || failure != null) {
      ready = false;
      failure = null;
      for (Slot slot : slots.values()) {
        Memory.put(type, slot.offset(), slot.type(), slot.first());
      }
    }
  }
}
