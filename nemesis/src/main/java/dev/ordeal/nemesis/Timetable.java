package dev.ordeal.nemesis;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Faults at chosen times: {@code kill:leader@5s+10s,partition@20s+5s}.
 *
 * @deprecated use {@link NemesisPlan#timed}, or give the text to {@code Trial.nemesis}
 */
@Deprecated
public record Timetable(List<Appointment> appointments) {
  private static final String LENGTH = "(\\d{1,9})(ms|s|m|h)";
  private static final Pattern FORM = Pattern.compile("([^@]+)@" + LENGTH + "\\+" + LENGTH);
  private static final Map<String, ChronoUnit> UNITS =
      Map.of(
          "ms",
          ChronoUnit.MILLIS,
          "s",
          ChronoUnit.SECONDS,
          "m",
          ChronoUnit.MINUTES,
          "h",
          ChronoUnit.HOURS);

  /** One fault and its time, as in {@link TimedFault}. */
  public record Appointment(String word, Fault fault, Duration at, Duration length) {

    /** Returns when it ends, since the trial began. */
    public Duration end() {
      return at.plus(length);
    }

    /** Returns it as on the command line. */
    public String words() {
      return word + "@" + text(at) + "+" + text(length);
    }

    private static String text(Duration length) {
      long seconds = length.toSeconds();
      if (length.toMillisPart() != 0) {
        return length.toMillis() + "ms";
      }
      if (seconds % 60 != 0 || seconds == 0) {
        return seconds + "s";
      }
      return seconds % 3_600 == 0 ? length.toHours() + "h" : length.toMinutes() + "m";
    }
  }

  /** Puts the faults in order and rejects two of one family at the same time. */
  public Timetable {
    appointments = appointments.stream().sorted(Comparator.comparing(Appointment::at)).toList();
    Map<String, Appointment> last = new HashMap<>();
    for (Appointment each : appointments) {
      Appointment before = last.put(each.fault().family(), each);
      if (before != null && each.at().compareTo(before.end()) < 0) {
        throw new IllegalArgumentException(
            "%s begins before %s ends: two faults of one family cannot be in force at once"
                .formatted(each.words(), before.words()));
      }
    }
  }

  /** Returns whether this list of faults, as on the command line, has times. */
  public static boolean isOne(String text) {
    return text.contains("@");
  }

  /** Reads faults that are separated by commas, each with its time and length. */
  public static Timetable parse(String text) {
    List<Appointment> appointments = new ArrayList<>();
    for (String word : text.split(",", -1)) {
      Matcher form = FORM.matcher(word.strip());
      if (!form.matches()) {
        throw new IllegalArgumentException(
            "'" + word.strip() + "' has no time such as kill:leader@5s+10s");
      }
      appointments.add(appointment(form.group(1), length(form, 2), length(form, 4)));
    }
    return new Timetable(appointments);
  }

  private static Duration length(Matcher form, int group) {
    return Duration.of(Long.parseLong(form.group(group)), UNITS.get(form.group(group + 1)));
  }

  /** Returns a single built-in fault, named as on the command line, with its time. */
  public static Appointment appointment(String word, Duration at, Duration length) {
    List<Fault> faults = Faults.BUILT_IN.parse(word);
    if (faults.size() != 1 || length.isZero()) {
      throw new IllegalArgumentException(
          "'" + word + "' must be a single fault that lasts longer than 0");
    }
    return new Appointment(word, faults.get(0), at, length);
  }

  /** Rejects a fault that would end after the time limit. */
  public void checkWithin(Duration timeLimit) {
    for (Appointment each : appointments) {
      if (each.end().compareTo(timeLimit) > 0) {
        throw new IllegalArgumentException(
            each.words() + " ends after the time limit of " + Appointment.text(timeLimit));
      }
    }
  }

  /** Returns the faults in order of time. */
  public List<Fault> faults() {
    return appointments.stream().map(Appointment::fault).toList();
  }

  /** Returns this as on the command line. */
  public String words() {
    return appointments.stream().map(Appointment::words).collect(Collectors.joining(","));
  }

  /** Returns the schedule, whose victims are drawn from the seed. */
  public Schedule schedule(long seed) {
    return TimedSchedule.of(
        appointments.stream()
            .map(each -> new TimedFault(each.word(), each.fault(), each.at(), each.length()))
            .toList(),
        seed);
  }
}
