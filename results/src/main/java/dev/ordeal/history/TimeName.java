package dev.ordeal.history;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * What the name of a field says about the time in it, as in {@code start_time_ms}.
 *
 * @param role which time it is
 * @param rank of several fields with one role, that with the lowest rank is read
 * @param unit the unit that the name ends with, or null
 * @param ambiguous whether tools also use the name for something else, as {@code response}
 */
record TimeName(Role role, int rank, TimeUnit unit, boolean ambiguous) {
  /** The times that a record can have. */
  enum Role {
    START,
    END,
    EVENT
  }

  private static final List<String> ONLY_TIMES =
      List.of("start", "begin", "end", "finish", "stop", "time", "timestamp", "ts");
  private static final Map<String, TimeName> ALL = new HashMap<>();

  static {
    List<String> middles = List.of("", "time", "ts", "at", "timestamp");
    add(Role.START, "start begin started invoke invoked invocation called call", middles);
    add(
        Role.END,
        "end finish ended finished complete completed completion stop returnedat response return ret",
        middles);
    add(Role.EVENT, "time timestamp ts at", List.of(""));
  }

  /** Returns the meaning of a name in lower case and without punctuation, or null. */
  static TimeName of(String plain) {
    return ALL.get(plain);
  }

  private static void add(Role role, String stems, List<String> middles) {
    for (String stem : stems.split(" ", -1)) {
      for (String middle : middles) {
        String name = stem.concat(middle);
        boolean ambiguous = middle.isEmpty() && !ONLY_TIMES.contains(stem);
        int rank = ambiguous ? Short.MAX_VALUE + ALL.size() : ALL.size();
        ALL.put(name, new TimeName(role, rank, null, ambiguous));
        add(role, name, TimeUnit.NANOSECONDS, "ns", "nanos");
        add(role, name, TimeUnit.MICROSECONDS, "us", "µs", "micros");
        add(role, name, TimeUnit.MILLISECONDS, "ms", "millis");
        add(role, name, TimeUnit.SECONDS, "s", "sec", "secs", "seconds");
      }
    }
  }

  private static void add(Role role, String name, TimeUnit unit, String... endings) {
    // These are often how long an operation took.
    int late = name.equals("response") || name.equals("call") ? 2 * Short.MAX_VALUE : 0;
    for (String ending : endings) {
      ALL.put(name.concat(ending), new TimeName(role, late + ALL.size(), unit, false));
    }
  }
}
