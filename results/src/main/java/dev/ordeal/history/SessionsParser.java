package dev.ordeal.history;

import dev.ordeal.history.text.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses transactions that are written session by session, as checkers of isolation levels have
 * them. They do not say when transactions ran. There are two ways to write a step:
 *
 * <ul>
 *   <li>{@code w 1 5} writes 5 to the register 1, with {@code -----} between transactions and
 *       {@code =====} between sessions (AWDIT);
 *   <li>{@code w(1,5,2,7)} does so in transaction 7 of session 2 (PolySI).
 * </ul>
 */
final class SessionsParser implements EventParser {
  private static final String NUMBER = "(-?\\d{1,18})";
  private static final Pattern STEP =
      Pattern.compile("([rw])[ \\t]+" + NUMBER + "[ \\t]+" + NUMBER);

  private static final Pattern NUMBERED_STEP =
      Pattern.compile("([rw])\\(" + NUMBER + "," + NUMBER + ",(\\d{1,9}),(\\d{1,18})\\)");

  private static final Pattern TRANSACTION_ENDS = Pattern.compile("-{3,}");
  private static final Pattern SESSION_ENDS = Pattern.compile("={3,}");

  private final ByteLines lines;
  private final boolean changed;
  private final List<Event> events = new ArrayList<>();

  /** The line on which the transaction of each event begins. */
  private final List<Long> begins = new ArrayList<>();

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
      transactions().forEach((place, steps) -> add(place.session(), steps));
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
        add(step(numbered), named, all);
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

  private void add(int session, Steps steps) {
    List<Object> asked = new ArrayList<>();
    for (List<Object> step : steps.all()) {
      asked.add(step.get(0).equals("r") ? Arrays.asList("r", step.get(1), null) : step);
    }
    add(session, EventType.INVOKE, asked, steps.line());
    add(session, EventType.OK, steps.all(), steps.line());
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
