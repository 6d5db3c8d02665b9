package dev.ordeal.report.search;

import java.util.Locale;

/**
 * The ways in which a call between two services is broken.
 *
 * <p>This type is internal.
 */
public enum CallFault {
  DROP_CALL("never arrives"),
  DROP_REPLY("reply is lost"),
  HOLD_REPLY("reply is held");

  private final String heading;

  CallFault(String heading) {
    this.heading = heading;
  }

  /** Returns the heading of its column. */
  public String heading() {
    return heading;
  }

  /** Returns its word in a scenario. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
