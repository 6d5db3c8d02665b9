package dev.ordeal.simulator.process;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The last exception of a process. Logging libraries format stack traces themselves, so it is read
 * from the output: the name of a class and a message, and then frames.
 */
@SuppressWarnings("ReferenceEquality")
public final class LastException {
  private static final String CAUSE = "Caused by: ";
  private static final Pattern FRAME = Pattern.compile("\\s+at \\S+\\(.*");
  private static final Pattern HEAD =
      Pattern.compile("(?:Exception in thread \".*?\" )?((?:[\\w$]++\\.)++[\\w$]++(?::.*)?)");

  private static final Pattern OF_SIMULATOR =
      Pattern.compile("not possible in the simulation|^java.lang.(Verify|ClassFormat)Error");
  private static final Pattern OWN_FRAME =
      Pattern.compile("dev\\.ordeal\\.simulator\\.((agent|hook|kept|net|process|thread)\\.|[A-Z])");
  private static final Pattern OF_BUG =
      Pattern.compile(
          "java.lang.(NullPointer|ClassCast|UnsupportedOperation|\\w*IndexOutOf|Internal)");

  /** A message may have so many lines, and a chain so many causes. */
  private static final int MOST = 50;

  /** The lines since the last frame. */
  private final Deque<String> lines = new ArrayDeque<>();

  private String head;
  private String cause;

  /** The first frame of the root cause; null until it is read. */
  private String place;

  LastException() {}

  /** Reads a line of the output. */
  public void printed(String line) {
    if (head != null && line.startsWith(CAUSE)) {
      cause = line.substring(CAUSE.length());
      place = null;
      lines.clear();
    } else if (line.isEmpty() || line.charAt(0) > ' ' || !FRAME.matcher(line).matches()) {
      if (lines.size() == MOST) {
        lines.removeFirst();
      }
      lines.add(line);
    } else {
      findHead();
      place = place == null ? line : place;
    }
  }

  private void findHead() {
    while (!lines.isEmpty()) {
      Matcher found = HEAD.matcher(lines.removeLast());
      if (found.matches()) {
        head = found.group(1);
        cause = null;
        place = null;
        lines.clear();
      }
    }
  }

  /** Learns of an exception that ends a thread, and that the program may not print. */
  public void uncaught(Throwable thrown) {
    Throwable root = thrown;
    for (int i = 0; i < MOST && root.getCause() != null; i++) {
      root = root.getCause();
    }
    head = firstLine(thrown);
    cause = root == thrown ? null : firstLine(root);
    place = Arrays.stream(root.getStackTrace()).findFirst().map(String::valueOf).orElse(null);
  }

  private static String firstLine(Throwable thrown) {
    return String.valueOf(thrown).lines().findFirst().orElse("");
  }

  /**
   * Returns whether the simulator has refused something, has corrupted a class, or has thrown an
   * exception that the JDK would not.
   */
  public boolean isOfSimulator() {
    String root = cause == null ? head : cause;
    return root != null
        && (OF_SIMULATOR.matcher(root).find()
            || (place != null
                && OWN_FRAME.matcher(place).find()
                && OF_BUG.matcher(root).lookingAt()));
  }

  /** Returns its first line, with that of its root cause; empty if there was none. */
  public Optional<String> inWords() {
    return chain().stream().reduce((first, root) -> first + ", caused by " + root);
  }

  /** Returns the parts of {@link #inWords}. */
  public List<String> chain() {
    if (head == null) {
      return List.of();
    }
    return cause == null || head.endsWith(cause) ? List.of(head) : List.of(head, cause);
  }
}
