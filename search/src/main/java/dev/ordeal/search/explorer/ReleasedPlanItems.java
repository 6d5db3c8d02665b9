package dev.ordeal.search.explorer;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the plans of release 4f00c230, which stored each item's sentence in place of its key. */
final class ReleasedPlanItems {
  private static final Pattern NODES = Pattern.compile("a walk of (\\d{1,3}) nodes?");
  private static final Pattern LOAD = Pattern.compile("a burst of (\\d[\\d,]{0,8}) writes?");
  private static final Pattern EVENT =
      Pattern.compile("([a-z:]+) (before|after) (\\w+) \"(.*)\" at (?:the|a) (leader|follower)");

  private ReleasedPlanItems() {}

  /** Returns the key of a stored item. A key, a fault and a setting stay as they are. */
  static String key(String stored) {
    Matcher nodes = NODES.matcher(stored);
    if (nodes.matches()) {
      return PlanItem.nodes(Integer.parseInt(nodes.group(1))).key();
    }
    Matcher load = LOAD.matcher(stored);
    if (load.matches()) {
      return PlanItem.load(Integer.parseInt(load.group(1).replace(",", ""))).key();
    }
    Matcher event = EVENT.matcher(stored);
    if (event.matches()) {
      return event.replaceFirst("event/$1/$5/$2/$3/$4");
    }
    return switch (stored) {
      case "timed faults under steady load" -> PlanItem.TIMED.key();
      case "preempted threads" -> PlanItem.SWITCHES.key();
      default -> stored;
    };
  }
}
