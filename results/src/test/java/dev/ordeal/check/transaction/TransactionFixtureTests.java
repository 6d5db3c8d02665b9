package dev.ordeal.check.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.check.Budget;
import dev.ordeal.check.Verdict;
import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Histories;
import dev.ordeal.history.History;
import dev.ordeal.history.MalformedHistoryException;
import dev.ordeal.history.Operation;
import dev.ordeal.history.ReadOptions;
import dev.ordeal.history.generate.GeneratedHistory;
import dev.ordeal.history.generate.HistoryPlan;
import dev.ordeal.history.generate.PlantedAnomaly;
import dev.ordeal.testing.Rounds;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Judges recorded histories whose levels are known: one for each anomaly, the same among 600 valid
 * transactions, and small random ones that were decided by brute force.
 */
class TransactionFixtureTests {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Map<String, IsolationLevel> LEVELS =
      Map.of(
          "RU", IsolationLevel.READ_UNCOMMITTED,
          "RC", IsolationLevel.READ_COMMITTED,
          "SI", IsolationLevel.SNAPSHOT_ISOLATION,
          "session-SI", IsolationLevel.STRONG_SESSION_SNAPSHOT_ISOLATION,
          "strong-SI", IsolationLevel.STRONG_SNAPSHOT_ISOLATION,
          "SER", IsolationLevel.SERIALIZABLE,
          "session-SER", IsolationLevel.STRONG_SESSION_SERIALIZABLE,
          "strict-SER", IsolationLevel.STRICT_SERIALIZABLE);

  private static Path file(String name) {
    try {
      return Path.of(TransactionFixtureTests.class.getResource(name).toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Lists files with the levels that they keep. */
  static Stream<String> files() throws IOException {
    return Files.readAllLines(file("holds.tsv")).stream();
  }

  @ParameterizedTest
  @MethodSource("files")
  void each_file_keeps_its_levels(String line) throws IOException {
    String[] columns = line.split("\t", -1);
    List<String> holds = List.of(columns[1].split(",", -1));
    History history = Histories.read(file(columns[0]), ReadOptions.DETECT);
    Judgement judgement = new Judgement(history.calls(), () -> false);
    LEVELS.forEach((name, level) -> {
      // The index says nothing of the weakest levels.
      if (level.implies(IsolationLevel.SNAPSHOT_ISOLATION)) {
        assertThat(judgement.of(level).order() != null)
            .as("%s of %s", name, columns[0])
            .isEqualTo(holds.contains(name));
      }
    });
  }

  /**
   * Compares with recorded verdicts of Elle 0.2.8 on the same files. What it refuted does not hold.
   * The reverse is not true: it also passes histories that break a level. At read uncommitted, it
   * assumes an order of writes to registers, so those verdicts are left out.
   */
  @Test
  void a_level_that_elle_refuted_does_not_hold() throws IOException {
    for (String line : Files.readAllLines(file("elle.tsv"))) {
      String[] columns = line.split("\t", -1);
      History history = Histories.read(file(columns[0]), ReadOptions.DETECT);
      Judgement judgement = new Judgement(history.calls(), () -> false);
      for (String level : columns[1].split(",", -1)) {
        assertThat(judgement.of(LEVELS.get(level)).order())
            .as("%s of %s", level, columns[0])
            .isNull();
      }
    }
  }

  /** In the formats of AWDIT and PolySI, with a slash for each new line. */
  @ParameterizedTest
  @CsvSource({
    // Two sessions replace the same value.
    "w 7 1/=====/r 7 1/w 7 2/=====/r 7 1/w 7 3, strong-session-read-atomic",
    // Two sessions see two writes in different orders.
    "w 1 1/w 2 1/=====/w 1 5/-----/r 1 5/r 2 1/=====/w 2 5/-----/r 2 5/r 1 1,"
        + " strong-session-read-atomic",
    // A client misses its own write: of 1 and 2, a reader saw 2 first.
    "w 1 1/-----/r 1 2/=====/w 1 2/w 2 2/=====/r 1 1/r 2 2, strong-session-read-committed",
    // A transaction reads a register twice and finds two values.
    "w 4 1/=====/w 4 2/=====/r 4 1/r 4 2, strong-session-read-committed",
    // One after the other.
    "w 4 1/-----/r 4 1/w 4 2/=====/r 4 2/w 4 3, strong-session-serializable",
    "w(7;1;1;1)/r(7;1;2;2)/w(7;2;2;2)/r(7;1;3;3)/w(7;3;3;3), strong-session-read-atomic"
  })
  void histories_of_sessions_without_times_keep_this_level_and_no_stronger_one(
      String steps, String strongest, @TempDir Path folder) throws IOException {
    Path text =
        Files.writeString(
            folder.resolve("sessions.txt"), steps.replace('/', '\n').replace(';', ',') + "\n");
    Judgement judgement =
        new Judgement(Histories.read(text, ReadOptions.DETECT).calls(), () -> false);
    IsolationLevel kept = IsolationLevel.named(strongest);
    for (IsolationLevel level : IsolationLevel.values()) {
      Decision decision = judgement.of(level);
      if (kept.implies(level)) {
        assertThat(decision.order()).as(level.word()).isNotNull();
      } else if (level.implies(kept) && level.timing() != IsolationLevel.Timing.REAL_TIME) {
        assertThat(decision.contradiction()).as(level.word()).isNotNull();
      }
    }
  }

  @Test
  void transactions_without_processes_are_judged_without_an_order_in_time(@TempDir Path folder)
      throws IOException {
    String skew =
        """
        {:index 0 :type :invoke :value [[:append 1 1] [:r 2 nil]]}
        {:index 1 :type :ok     :value [[:append 1 1] [:r 2 []]]}
        {:index 2 :type :invoke :value [[:append 2 1] [:r 1 nil]]}
        {:index 3 :type :ok     :value [[:append 2 1] [:r 1 []]]}
        """;
    Path file = Files.writeString(folder.resolve("skew.edn"), skew);
    Judgement judgement =
        new Judgement(Histories.read(file, ReadOptions.DETECT).calls(), () -> false);

    assertThat(judgement.of(IsolationLevel.SERIALIZABLE).contradiction().name())
        .isEqualTo("G2-item");
    assertThat(judgement.of(IsolationLevel.STRONG_SESSION_SNAPSHOT_ISOLATION).order()).isNotNull();
    assertThat(judgement.of(IsolationLevel.STRONG_SNAPSHOT_ISOLATION).open()).isNotNull();

    List<String> lines = skew.lines().toList();
    Path mixed =
        Files.write(
            folder.resolve("mixed.edn"),
            List.of(lines.get(0), lines.get(2).replace('2', '1'), lines.get(1), lines.get(3)));
    assertThatThrownBy(() -> Histories.read(mixed, ReadOptions.DETECT))
        .isInstanceOf(MalformedHistoryException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"small-list-append.jsonl", "small-mini.jsonl", "small-register.jsonl"})
  void small_histories_keep_the_levels_found_by_brute_force(String name) throws IOException {
    for (String line : Files.readAllLines(file(name))) {
      JsonNode json = JSON.readTree(line);
      Judgement judgement = new Judgement(history(json.path("events")).calls(), () -> false);
      json.path("holds")
          .properties()
          .forEach(expected ->
              assertThat(judgement.of(IsolationLevel.named(expected.getKey())).order() != null)
                  .as("%s of %s", expected.getKey(), json.path("id"))
                  .isEqualTo(expected.getValue().asBoolean(false)));
    }
  }

  private static History history(JsonNode json) {
    List<Event> events = new ArrayList<>();
    for (JsonNode event : json) {
      events.add(
          new Event(
              event.path("index").asLong(0),
              event.path("time").asLong(0),
              event.path("process").asInt(0),
              EventType.valueOf(event.path("type").asString("").toUpperCase(Locale.ROOT)),
              new Operation("txn", null, JSON.convertValue(event.path("value"), Object.class)),
              null,
              null));
    }
    return new History(events);
  }

  static List<String> anomalies() {
    return PlantedAnomaly.names();
  }

  @ParameterizedTest
  @MethodSource("anomalies")
  void an_anomaly_in_a_large_history_is_found_by_its_name(String name) {
    History valid =
        GeneratedHistory.of(new HistoryPlan("list-append", 2_000, 10, 1, 0, 0.02, name.hashCode()));
    assertThat(check(valid)).isInstanceOf(Verdict.Valid.class);

    Verdict verdict = check(PlantedAnomaly.named(name).plantInto(valid));

    assertThat(((TransactionProof) verdict.findings().proof()).contradiction().name())
        .isEqualTo(name);
    // Only what was planted is part of the story.
    assertThat(((Verdict.Invalid) verdict).anomaly().involved())
        .allMatch(each -> each.call().operation().value().toString().contains("planted"));
  }

  /** {@code -Dordeal.transactions.planted=1000000} takes a minute for each. */
  @Tag("checkers")
  @Test
  void anomalies_are_found_among_very_many_transactions() {
    int transactions =
        Integer.getInteger("ordeal.transactions.planted", Rounds.of(20_000, 100_000));
    History valid =
        GeneratedHistory.of(new HistoryPlan("list-append", transactions, 10, 50, 20, 0, 0.01, 7));
    for (String name : List.of("G0", "G2-item", "G-single-realtime")) {
      Verdict verdict = check(PlantedAnomaly.named(name).plantInto(valid));

      assertThat(((TransactionProof) verdict.findings().proof()).contradiction().name())
          .isEqualTo(name);
    }
  }

  private static Verdict check(History history) {
    return new TransactionChecker().check(history, Budget.DEFAULT);
  }
}
