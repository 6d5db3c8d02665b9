package dev.ordeal.history;

import dev.ordeal.history.text.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses transactions that are written session by session, as checkers of isolation levels have
 * them. They do not say when transactions ran. There are two ways to write a step:
 *
 * <ul>
 *   <li>{@code w 1 5} writes 5 to the register 1, with {@code -----} between transactions and
 *       {@code =====} between sessions (AWDIT);
 *   <li>{@code w(1,5,2,7)} does so in transaction 7 of session 2 (PolySI, Plume). Here every
 *       register begins with 0, and transaction -1 has the writes that were aborted.
 * </ul>
 */
final class SessionsParser implements EventParser {
  private static final String NUMBER = "(-?\\d{1,18})";
  private static final Pattern STEP =
      Pattern.compile("([rw])[ \\t]+" + NUMBER + "[ \\t]+" + NUMBER);

  private static final Pattern NUMBERED_STEP =
      Pattern.compile("([rw])\\(" + NUMBER + "," + NUMBER + ",(\\d{1,9}),(-1|\\d{1,18})\\)");

  private static final Pattern TRANSACTION_ENDS = Pattern.compile("-{3,}");
  private static final Pattern SESSION_ENDS = Pattern.compile("={3,}");

  private static final long ABORTED = -1;
  private static final Long INITIAL = 0L;

  private final ByteLines lines;
  private final boolean changed;
  private final List<Event> events = new ArrayList<>();

  /** The line on which the transaction of each event begins. */
  private final List<Long> begins = new ArrayList<>();

  /** Each aborted write, and its line. */
  private final Map<List<Object>, Long> aborted = new LinkedHashMap<>();

  private boolean beginsWithZero;
  private Iterator<Event> rest;
  private long line;

  SessionsParser(TextFile in, ReadOptions options) {
    this.changed = options.changesEvents();
    this.lines = new ByteLines(in);
  }

  /** Returns whether the first line of a file is a step. */
  static boolean isStep(String line) {
    return STEP.matcher(line.strip()).matches() || NUMBERED_STEP.matcher(line.strip()).matches();
  }

  /** The number of a transaction in its session. */
  private record Place(int session, long transaction) {}

  /** The steps of a transaction, and the line of the first one. */
  private record Steps(long line, List<List<Object>> all) {}

  @Override
  public boolean timed() {
    return false;
  }

  @Override
  public Event next() throws IOException {
    if (rest == null) {
      addAll(transactions());
      rest = events.iterator();
    }
    if (!rest.hasNext()) {
      return null;
    }
    Event next = rest.next();
    line = begins.get((int) next.index());
    return next;
  }

  private Map<Place, Steps> transactions() throws IOException {
    Map<Place, Steps> all = new LinkedHashMap<>();
    Place place = new Place(0, 0);
    while (lines.next()) {
      line = lines.number();
      String text =
          new String(lines.bytes(), lines.begin(), lines.length(), StandardCharsets.UTF_8).strip();
      if (changed) {
        throw new IllegalArgumentException(
            "the format sessions has transactions as they are; no option can change them");
      }
      Matcher step = STEP.matcher(text);
      Matcher numbered = NUMBERED_STEP.matcher(text);
      if (SESSION_ENDS.matcher(text).matches()) {
        place = new Place(place.session() + 1, 0);
      } else if (TRANSACTION_ENDS.matcher(text).matches()) {
        place = new Place(place.session(), place.transaction() + 1);
      } else if (step.matches()) {
        add(step(step), place, all);
      } else if (numbered.matches()) {
        Place named =
            new Place(Integer.parseInt(numbered.group(4)), Long.parseLong(numbered.group(5)));
        beginsWithZero = true;
        if (named.transaction() != ABORTED) {
          add(step(numbered), named, all);
        } else if (numbered.group(1).equals("w") && !isOfZero(step(numbered))) {
          aborted.putIfAbsent(step(numbered), line);
        }
      } else if (!text.isEmpty()) {
        throw new IllegalArgumentException(
            "\""
                + text
                + "\" is no step of a transaction; one is like \"w 1 5\" or \"w(1,5,2,7)\"");
      }
    }
    return all;
  }

  private void add(List<Object> step, Place place, Map<Place, Steps> all) {
    all.computeIfAbsent(place, any -> new Steps(line, new ArrayList<>())).all().add(step);
  }

  private static List<Object> step(Matcher step) {
    return List.of(step.group(1), Long.valueOf(step.group(2)), Long.valueOf(step.group(3)));
  }

  private static boolean isOfZero(List<Object> step) {
    return step.get(2).equals(INITIAL);
  }

  private void addAll(Map<Place, Steps> transactions) {
    Set<Integer> begun = new HashSet<>();
    transactions.forEach((place, steps) -> {
      boolean first = begun.add(place.session());
      // Some files write the initial state out, as a transaction before all others of a
      // session.
      boolean initial =
          beginsWithZero
              && first
              && steps.all().stream().allMatch(step -> step.get(0).equals("w") && isOfZero(step));
      if (!initial) {
        add(place.session(), steps);
      }
    });
    // Nothing says which aborted writes belong together, and it makes no difference.
    aborted.forEach((write, begin) -> {
      add(0, EventType.INVOKE, List.of(write), begin);
      add(0, EventType.FAIL, List.of(write), begin);
    });
  }

  private void add(int session, Steps steps) {
    List<Object> asked = new ArrayList<>();
    List<Object> answered = new ArrayList<>();
    for (List<Object> step : steps.all()) {
      boolean reads = step.get(0).equals("r");
      boolean initial = beginsWithZero && isOfZero(step);
      if (initial && !reads) {
        line = steps.line();
        throw new IllegalArgumentException(
            "the transaction that begins here writes 0 to "
                + step.get(1)
                + ", which every register holds at first; each value may be written once to a key");
      }
      // Another attempt at an aborted write has committed.
      aborted.remove(step);
      List<Object> request = reads ? Arrays.asList("r", step.get(1), null) : step;
      asked.add(request);
      answered.add(initial ? request : step);
    }
    add(session, EventType.INVOKE, asked, steps.line());
    add(session, EventType.OK, answered, steps.line());
  }

  private void add(int session, EventType type, Object steps, long begin) {
    begins.add(begin);
    events.add(
        new Event(events.size(), 0, session, type, new Operation("txn", null, steps), null, null));
  }

  @Override
  public long line() {
    return line;
  }
}
