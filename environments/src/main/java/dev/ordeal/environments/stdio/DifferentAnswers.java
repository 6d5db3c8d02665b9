package dev.ordeal.environments.stdio;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the node that answered the same message differently in two runs of a trial. */
final class DifferentAnswers {
  private static final Pattern WROTE = Pattern.compile("(\\S+ s): ((\\S+) wrote (.*))");

  private DifferentAnswers() {}

  /**
   * Returns which node it was, and both answers; empty if the runs differ otherwise.
   *
   * @param first the steps of the first run, as {@link MessageWorld} records them
   */
  static Optional<String> different(List<String> first, List<String> second) {
    int common = 0;
    int most = Math.min(first.size(), second.size());
    while (common < most && first.get(common).equals(second.get(common))) {
      common++;
    }
    Matcher before = WROTE.matcher(common < first.size() ? first.get(common) : "");
    Matcher now = WROTE.matcher(common < second.size() ? second.get(common) : "");
    boolean wroteBefore = before.matches();
    boolean wroteNow = now.matches();
    if (!wroteBefore && !wroteNow) {
      return Optional.empty();
    }
    String node = wroteBefore ? before.group(3) : now.group(3);
    boolean isSame = wroteBefore && wroteNow && before.group(2).equals(now.group(2));
    String received = " s: " + node + " received ";
    for (int i = common - 1; i >= 0; i--) {
      int at = first.get(i).indexOf(received);
      if (at >= 0) {
        return Optional.of(
            "%s answered the same message %s. After %s it wrote %s, but %s in a second run"
                .formatted(
                    node,
                    isSame ? "at another time" : "differently",
                    Message.quoted(first.get(i).substring(at + received.length())),
                    (wroteBefore ? Message.quoted(before.group(4)) : "nothing")
                        + (isSame ? " at " + before.group(1) : ""),
                    isSame
                        ? "at " + now.group(1)
                        : wroteNow && now.group(3).equals(node)
                            ? Message.quoted(now.group(4))
                            : "nothing"));
      }
    }
    return Optional.empty();
  }
}
