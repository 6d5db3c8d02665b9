package dev.ordeal.simulator.programs;

import jdk.jfr.Event;
import jdk.jfr.EventType;
import jdk.jfr.Name;

/** Uses events of the flight recorder as Netty 4.2 and other libraries do. */
public final class RecorderEvents {
  private RecorderEvents() {}

  abstract static class Counted extends Event {
    static int count;
  }

  static final class Single extends Counted {
    static final Single INSTANCE = new Single();

    static {
      count++;
    }
  }

  @Name("Typed")
  static final class Typed extends Event {
    static final EventType TYPE = EventType.getEventType(Typed.class);
  }

  @Name("Named")
  static final class Named extends Event {
    static final String NAME = EventType.getEventType(Named.class).getName();
  }

  /** Prints what their initialisers have done. */
  public static void main(String[] arguments) throws ClassNotFoundException {
    boolean isEnabled = Single.INSTANCE.isEnabled();
    new Typed().commit();
    Class.forName(Named.class.getName());
    System.out.println(
        Counted.count + " " + isEnabled + " " + Typed.TYPE.getName() + " " + Named.NAME);
  }
}
