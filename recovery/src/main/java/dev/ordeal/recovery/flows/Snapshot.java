package dev.ordeal.recovery.flows;

import dev.ordeal.recovery.calls.Answer;
import dev.ordeal.recovery.overlaps.Order.Field;
import dev.ordeal.recovery.overlaps.Reading;
import dev.ordeal.runner.walk.Call;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the reads of one user show at some moment.
 *
 * @param values the status of each read, the fields of its JSON, and how often it has each value
 *     that the user has written
 */
public record Snapshot(Map<Field, List<String>> values, Map<Call.Request, Answer> answers) {
  static final String STATUS = "the status";
  static final String WRITTEN = "written value ";

  /** A shorter value would be found in any answer by chance. */
  private static final int SHORTEST_VALUE = 6;

  /**
   * Sends those of some reads for which a user has the values. It returns nothing if one of them
   * gets no answer, or a server error.
   *
   * @param written the variables that the answers may show
   */
  static Optional<Snapshot> take(
      List<Step> reads, List<Variable> written, Map<Variable, String> user, Client client) {
    Map<String, String> texts = new HashMap<>();
    for (Variable each : written) {
      if (user.getOrDefault(each, "").length() >= SHORTEST_VALUE) {
        texts.putIfAbsent(user.get(each), WRITTEN + (written.indexOf(each) + 1));
      }
    }
    Snapshot seen = new Snapshot(new LinkedHashMap<>(), new HashMap<>());
    for (Step read :
        reads.stream().filter(each -> each.uses().allMatch(user::containsKey)).toList()) {
      Optional<Answer> answer = client.send(read.filled(user::get, client.now()));
      if (answer.filter(each -> !each.isServerError() && each.isRead()).isEmpty()) {
        return Optional.empty();
      }
      Reading reading = Reading.of(answer, Optional.empty(), texts);
      seen.answers.put(read.name(), answer.get());
      seen.values.put(new Field(read.name(), STATUS), List.of(reading.words()));
      reading
          .values()
          .forEach((path, value) -> seen.values.put(new Field(read.name(), path), value));
    }
    return Optional.of(seen);
  }

  public List<String> value(Field field) {
    return values.getOrDefault(field, List.of());
  }

  /** Returns this snapshot with only the values that the other snapshot shares. */
  public Snapshot common(Snapshot other) {
    Map<Field, List<String>> both = new LinkedHashMap<>(values);
    both.entrySet().retainAll(other.values.entrySet());
    return new Snapshot(both, answers);
  }
}
