package dev.ordeal.environments;

import java.util.List;
import java.util.Optional;

/**
 * The lines in which a runtime or a test runner reports one exception, with its causes.
 *
 * @param from the index of its first line
 * @param to the index after its last line
 * @param thrown the exception and its message, in lines; none if the output has lost them
 * @param root the same of its innermost cause; none if it has no cause
 */
record Traceback(int from, int to, List<String> thrown, List<String> root) {
  private static final int MOST_LINES = 20;

  Traceback(int from, int to, List<String> thrown) {
    this(from, to, thrown, List.of());
  }

  /** Joins it with its cause, which may stand above or below it. */
  Traceback causedBy(Traceback cause) {
    return new Traceback(
        Math.min(from, cause.from),
        Math.max(to, cause.to),
        thrown,
        cause.root.isEmpty() ? cause.thrown : cause.root);
  }

  /** Returns the exception, and its root cause unless the message already quotes the cause. */
  Optional<String> quote() {
    Optional<String> cause = inOneLine(root);
    return inOneLine(thrown)
        .map(outer ->
            outer
                + cause
                    .filter(inner -> !outer.contains(inner.replaceFirst("^\\S+: ", "")))
                    .map(", caused by "::concat)
                    .orElse(""))
        .or(() -> cause);
  }

  private static Optional<String> inOneLine(List<String> lines) {
    return lines.stream()
        .flatMap(line -> ErrorLines.quoted(line).stream())
        .limit(MOST_LINES)
        .reduce((above, below) -> above + (above.endsWith(":") ? " " : " | ") + below)
        .map(ErrorLines::shortened);
  }
}
