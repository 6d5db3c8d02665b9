package dev.ordeal.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.Containers.LogEntry;
import dev.ordeal.environments.Containers.NetworkView;
import dev.ordeal.environments.Containers.Socket;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.report.search.Diagnosis.Symptom;
import dev.ordeal.runner.cells.DiscardedFiles;
import dev.ordeal.runner.cells.RecoveryResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EvidenceTests {
  private static final String OLD = "10.0.0.2";
  private static final String NEW = "10.0.0.3";
  private static final Socket FIRST =
      new Socket(new HostPort("10.0.0.1", 40001), new HostPort(OLD, 80));
  private static final Socket SECOND =
      new Socket(new HostPort("10.0.0.1", 40002), new HostPort(OLD, 80));

  private static List<NetworkView> look(
      String db, List<Socket> ofWeb, List<Socket> answered, long tries) {
    return List.of(
        new NetworkView("web", List.of("10.0.0.1"), ofWeb, Map.of(OLD, tries)),
        new NetworkView(
            "db",
            List.of(db),
            answered.stream()
                .map(each -> new Socket(/* local= */ each.remote(), /* remote= */ each.local()))
                .toList(),
            Map.of()));
  }

  private static Optional<Symptom> symptom(
      String db, List<Socket> ofWeb, List<Socket> answered, long tries) {
    return new ConnectionChange(
            look(OLD, List.of(FIRST), List.of(FIRST), 1),
            look(db, ofWeb, answered, 1),
            look(db, ofWeb, answered, 1 + tries),
            RecoveryResult.WATCH_NANOS)
        .between("web", "db")
        .map(ConnectionChange.Finding::symptom);
  }

  @Test
  void only_a_client_that_connects_to_a_new_service_has_moved_on() {
    NetworkView standby = new NetworkView("standby", List.of(NEW), List.of(), Map.of());
    Socket moved = new Socket(SECOND.local(), new HostPort(NEW, 80));
    List<NetworkView> before = new ArrayList<>(look(OLD, List.of(FIRST), List.of(FIRST), 0));
    before.add(standby);
    List<NetworkView> after = List.of(look(OLD, List.of(moved), List.of(), 0).get(0), standby);
    List<NetworkView> without = List.of(look(OLD, List.of(), List.of(), 0).get(0), standby);

    assertThat(ConnectionChange.hasMovedOn(before, after, "db")).isTrue();
    assertThat(ConnectionChange.hasMovedOn(before, after, "standby")).isFalse();
    assertThat(ConnectionChange.hasMovedOn(before, without, "db")).isFalse();
  }

  @Test
  void connections_tell_four_symptoms_apart_and_none_if_they_are_unchanged() {
    assertThat(symptom(OLD, List.of(), List.of(), 0)).contains(Symptom.NEVER_TRIES_AGAIN);
    assertThat(symptom(NEW, List.of(), List.of(), 5)).contains(Symptom.TRIES_THE_OLD_ADDRESS);
    assertThat(symptom(NEW, List.of(FIRST), List.of(), 0))
        .contains(Symptom.WAITS_ON_A_DEAD_CONNECTION);
    assertThat(symptom(OLD, List.of(SECOND), List.of(SECOND), 0))
        .contains(Symptom.RECONNECTS_BUT_STAYS_BROKEN);
    assertThat(symptom(OLD, List.of(FIRST), List.of(FIRST), 0)).isEmpty();
  }

  @Test
  void an_error_of_each_start_or_of_a_later_restart_is_not_new() {
    List<LogEntry> log =
        List.of(
            new LogEntry(1, "pid 7: cannot use huge pages"),
            new LogEntry(20, "pid 9: cannot use huge pages"),
            new LogEntry(30, "Error: request 1 failed"),
            new LogEntry(90, "Error: request 2 failed"),
            new LogEntry(101, "Error: killed"));
    assertThat(NewErrors.in(log, 10, 100))
        .containsExactly("Error: request 1 failed (2 times, never before the fault)");
  }

  @Test
  void a_new_line_that_keeps_coming_is_quoted_whatever_its_words() {
    List<LogEntry> log =
        LongStream.range(0, 100)
            .boxed()
            .flatMap(time ->
                Stream.of(
                    new LogEntry(time, "served request " + time),
                    new LogEntry(
                        time,
                        time < 10
                            ? ""
                            : time < 40
                                ? "replaying segment " + time
                                : time < 97 ? "org: unexpected end of JSON input" : "checkpoint")))
            .toList();

    assertThat(NewErrors.in(log, 10, 100))
        .containsExactly("org: unexpected end of JSON input (57 times, never before the fault)");
    assertThat(NewErrors.in(log, 97, 100)).isEmpty();
  }

  @Test
  void a_logged_traceback_counts_as_its_exception() throws IOException {
    List<LogEntry> log =
        Files.readAllLines(Path.of("../environments/src/test/resources/tracebacks/flask.txt"))
            .stream()
            .map(line -> new LogEntry(90, line))
            .toList();
    assertThat(NewErrors.in(log, 10, 100))
        .containsExactly(
            "ConnectionRefusedError: [Errno 111] Connection refused (2 times, never before the fault)");
  }

  @Test
  void only_a_request_from_outside_that_was_surely_under_way_counts_as_dropped() {
    GracefulStops stops = new GracefulStops(10);
    stops.began("n1", 100);
    stops.requestEnded(95, "n2"::equals, Optional.of("refused"));
    stops.requestEnded(50, "n1"::equals, Optional.of("its container stopped"));
    assertThat(stops.lackOfRequests()).isPresent();
    stops.requestEnded(50, "n2"::equals, Optional.empty());
    stops.requestEnded(50, "n2"::equals, Optional.of("reset"));
    CheckEvidence seen = Evidence.of(Optional.empty(), stops);
    assertThat(stops.brief()).isEqualTo("1 dropped");
    assertThat(new OutcomeRule(false, false).judge(seen).outcome().isPass()).isTrue();
    assertThat(new OutcomeRule(false, true).judge(seen).outcome().isFailure()).isTrue();
  }

  @Test
  void only_folders_that_may_hold_data_are_named() {
    assertThat(
            DiscardedFiles.of(
                    "n1",
                    List.of(
                        "/run/a",
                        "/app/__pycache__/a.pyc",
                        "/var/lib/db/base/1",
                        "/var/lib/db/state",
                        "/dump.rdb"))
                .orElseThrow()
                .folders())
        .containsExactly("/dump.rdb", "/var/lib/db");
  }

  @Test
  void the_manual_has_fixes_for_each_symptom() throws IOException {
    assertThat(Files.readAllLines(Path.of("../docs/guides", Diagnosis.FIXES)))
        .containsAll(Stream.of(Symptom.values()).map(each -> "## " + each.heading()).toList());
  }
}
