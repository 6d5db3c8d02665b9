package dev.ordeal.harness.world.run;

import dev.ordeal.harness.walk.TimeText;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A fault of a test. It carries its own start and length, so shrinking can drop any one alone.
 *
 * @param nanos how long it lasts; a reset takes no time
 */
record Incident(Moment moment, Harm harm, List<String> nodes, long nanos) {
  private static final Pattern FORM = Pattern.compile("(.*): *(\\S+) +(.+?)(?: +for +(\\S+))?");

  /** Returns its line, such as {@code at 1.5s: kill shop1 for 2s}. */
  String words() {
    String length = harm == Harm.RESET ? "" : " for " + TimeText.of(nanos);
    return moment.words() + ": " + harm.word() + " " + String.join(" ", nodes) + length;
  }

  /**
   * Reads a line.
   *
   * @throws IllegalArgumentException with one line that says what would be right
   */
  static Incident read(String line) {
    Matcher form = FORM.matcher(line.strip());
    if (!form.matches() || (Harm.named(form.group(2)) == Harm.RESET) != (form.group(4) == null)) {
      throw new IllegalArgumentException(
          "expected a fault such as 'at 1.5s: kill shop1 for 2s' or 'at 1s: reset db', found '%s'"
              .formatted(line));
    }
    return new Incident(
        Moment.read(form.group(1)),
        Harm.named(form.group(2)),
        List.of(form.group(3).split(" +", -1)),
        form.group(4) == null ? 0 : TimeText.nanos(form.group(4)));
  }
}
