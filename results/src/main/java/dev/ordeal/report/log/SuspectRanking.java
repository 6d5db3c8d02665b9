package dev.ordeal.report.log;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Ranks the log lines of a failing run by how well they distinguish failing runs from passing ones,
 * as spectrum-based fault localization ranks statements.
 */
public final class SuspectRanking {
  /** A word with a digit: a number, an address, an identifier. */
  private static final Pattern NUMBER = Pattern.compile("-?\\b\\w*\\d[\\w.]*+");

  private static final Pattern TIME_OF_DAY = Pattern.compile("\\d\\d:\\d\\d:\\d\\d(?:[.,]\\d++)?");

  private static final Pattern SEVERAL = Pattern.compile("#(?:[, ]++#)++");

  /** Lines that a node logs within this time count as one burst, about a single event. */
  private static final long BURST_NANOS = 50_000_000L;

  /** A line counts as absent from a run that logs it this many times less often. */
  private static final int RARER = 10;

  /** What an error gains if all failing runs have it, and some passing run does not. */
  private static final int ERROR_SCORE = 2;

  private static final int CRASH_SCORE = 10;

  /** How closely two lines of different runs must match to count as the same. */
  private enum Likeness {
    /** The same message with any numbers. */
    MESSAGE(4),
    /** The same message on the same node. */
    NODE(2),
    /** The same message on the same node, with the same numbers. */
    NUMBERS(1);

    final int weight;

    Likeness(int weight) {
      this.weight = weight;
    }

    String of(LogLine line, String message) {
      return switch (this) {
        case MESSAGE -> message;
        case NODE -> line.node() + "\n" + message;
        case NUMBERS -> line.node() + "\n\n" + TIME_OF_DAY.matcher(line.text()).replaceAll("");
      };
    }
  }

  /**
   * A line, and how many passing runs have it.
   *
   * @param times how often the failing run has its message
   * @param anywhere with any numbers, on any node
   * @param onNode with any numbers, on its node
   * @param exactly with its numbers, on its node
   */
  public record Suspect(LogLine line, int times, int anywhere, int onNode, int exactly) {
    /** Describes how often the line occurs in passing runs; {@code passing} is their number. */
    public String words(int passing) {
      return times < RARER
          ? where(passing)
          : "logged %d times; frequent %s".formatted(times, where(passing));
    }

    private String where(int passing) {
      if (anywhere == 0) {
        return "in no passing run";
      }
      if (onNode == 0) {
        return "in no passing run on " + line.node();
      }
      String some = "in %d of %d passing runs".formatted(onNode, passing);
      return exactly == 0 ? some + ", never with these numbers" : some;
    }
  }

  private record Scored(LogLine line, String message, double score) {}

  private final List<LogLine> lines;
  private final Map<String, Integer> times;
  private final Map<String, Integer> inFailing = new HashMap<>();
  private final Map<String, Integer> inPassing = new HashMap<>();
  private int failing;
  private int passing;

  /** Creates a ranking of the lines that the failing run logged up to its failure. */
  public SuspectRanking(List<LogLine> lines) {
    this.lines = lines;
    this.times = times(lines);
    addFailing(lines);
  }

  /** Adds a run that fails in the same way. */
  public void addFailing(List<LogLine> log) {
    failing++;
    count(log, inFailing);
  }

  /** Adds a run without the failure. */
  public void addPassing(List<LogLine> log) {
    passing++;
    count(log, inPassing);
  }

  private void count(List<LogLine> log, Map<String, Integer> runs) {
    times(log)
        .forEach((key, count) -> {
          if (count * RARER > times.getOrDefault(key, 0)) {
            runs.merge(key, 1, Integer::sum);
          }
        });
  }

  private static Map<String, Integer> times(List<LogLine> log) {
    Map<String, Integer> times = new HashMap<>();
    for (LogLine line : log) {
      String message = message(line);
      for (Likeness likeness : Likeness.values()) {
        times.merge(likeness.of(line, message), 1, Integer::sum);
      }
    }
    return times;
  }

  private static String message(LogLine line) {
    return SEVERAL.matcher(NUMBER.matcher(line.text()).replaceAll("#")).replaceAll("#");
  }

  /** Returns how many passing runs were added. */
  public int passing() {
    return passing;
  }

  /**
   * Returns the best lines first, each message once, and none that every passing run has. A line
   * loses weight for each better line in its burst, so that the first few cover different events.
   */
  public List<Suspect> best(int most) {
    List<Scored> left = new ArrayList<>();
    for (LogLine line : lines) {
      String message = message(line);
      if (passes(Likeness.NUMBERS, line, message) < passing) {
        left.add(new Scored(line, message, score(line, message)));
      }
    }
    List<Suspect> best = new ArrayList<>();
    while (best.size() < most && !left.isEmpty()) {
      Scored next =
          left.stream()
              .max(
                  Comparator.comparingDouble((Scored each) -> each.score() * novelty(each, best))
                      .thenComparingLong(each -> -each.line().nanos()))
              .orElseThrow();
      left.removeIf(each -> each.message().equals(next.message()));
      best.add(
          new Suspect(
              next.line(),
              times.get(next.message()),
              passes(Likeness.MESSAGE, next.line(), next.message()),
              passes(Likeness.NODE, next.line(), next.message()),
              passes(Likeness.NUMBERS, next.line(), next.message())));
    }
    return best;
  }

  private int passes(Likeness likeness, LogLine line, String message) {
    return inPassing.getOrDefault(likeness.of(line, message), 0);
  }

  private double score(LogLine line, String message) {
    double score = 0;
    for (Likeness likeness : Likeness.values()) {
      double fails = (double) inFailing.get(likeness.of(line, message)) / failing;
      double misses = 1 - (double) passes(likeness, line, message) / passing;
      // Failing runs count less, since another seed may give the same roles to other nodes.
      score += likeness.weight * Math.sqrt(fails) * misses * misses;
    }
    // An error often needs a later fault to do harm, so most neighbours that pass have it too.
    if (line.level() == LogLine.Level.ERROR
        && inFailing.get(message) == failing
        && passes(Likeness.MESSAGE, line, message) < passing) {
      score += ERROR_SCORE;
    }
    if (ProcessMark.of(line).filter(ProcessMark.CRASHED::equals).isPresent()) {
      score += CRASH_SCORE;
    }
    return line.warns() ? score * 1.1 : score;
  }

  private static double novelty(Scored candidate, List<Suspect> chosen) {
    LogLine line = candidate.line();
    long near =
        chosen.stream()
            .map(Suspect::line)
            .filter(each -> each.node().equals(line.node()))
            .filter(each -> Math.abs(each.nanos() - line.nanos()) < BURST_NANOS)
            .count();
    return Math.pow(0.85, (double) near);
  }
}
