package dev.ordeal.simulator.race;

import java.util.ArrayList;
import java.util.List;

/**
 * An instruction of a watched class. Rewritten code names it by a number, which depends on the
 * order of loading and so must decide nothing.
 *
 * @param method with its class
 * @param owner the class that the instruction names
 */
public record Site(
    WatchedClasses watched,
    String method,
    int line,
    Place.Action action,
    String owner,
    String member) {
  private static final List<Site> ALL = new ArrayList<>();

  /** Returns a new number for it. */
  public int register() {
    synchronized (ALL) {
      ALL.add(this);
      return ALL.size() - 1;
    }
  }

  static Site numbered(int number) {
    synchronized (ALL) {
      return ALL.get(number);
    }
  }

  Place place() {
    return Place.of(method, line, action, member);
  }
}
