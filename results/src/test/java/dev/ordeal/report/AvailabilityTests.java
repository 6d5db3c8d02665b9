package dev.ordeal.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.History;
import dev.ordeal.history.Operation;
import dev.ordeal.testing.Rounds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AvailabilityTests {
  private static final long MARGIN = Availability.MARGIN_NANOS;
  private static final long SECOND = 1_000_000_000L;

  private final List<Event> events = new ArrayList<>();

  @Test
  void agrees_with_its_definition_on_random_histories() {
    int strikesSeen = 0;
    int overlapsSeen = 0;
    int rounds = Rounds.of(30, 60);
    for (long seed = 0; seed < rounds; seed++) {
      History history = RandomRun.history(seed, 60 + (int) (seed * 7));
      SlowAvailability slow = new SlowAvailability(history);
      Availability availability = Availability.of(history);
      String which = "seed " + seed;

      assertThat(counts(availability.all())).as(which).isEqualTo(slow.count(call -> true));
      assertThat(counts(availability.outsideFaults()))
          .as(which)
          .isEqualTo(slow.count(call -> slow.outside(call.callTime())));
      assertThat(counts(availability.underFaults()))
          .as(which)
          .isEqualTo(slow.count(call -> !slow.outside(call.callTime())));
      assertThat(availability.outsideFaults().nanos())
          .as(which)
          .isEqualTo(slow.nanosOutside(0, slow.endNanos()));
      List<SlowAvailability.Strike> strikes = slow.strikes();
      assertThat(availability.faults()).as(which).hasSameSizeAs(strikes);
      for (int i = 0; i < strikes.size(); i++) {
        agrees(which, availability.faults().get(i), strikes.get(i), slow);
        strikesSeen++;
        overlapsSeen += i > 0 && strikes.get(i).begin() <= strikes.get(i - 1).end() ? 1 : 0;
      }
    }
    assertThat(strikesSeen).isGreaterThan(5 * rounds / 3);
    assertThat(overlapsSeen).isGreaterThan(rounds / 2);
  }

  private static void agrees(
      String which,
      FaultAvailability fault,
      SlowAvailability.Strike strike,
      SlowAvailability slow) {
    String where = which + ", strike " + strike.number();
    assertThat(fault.fault().number()).as(where).isEqualTo(strike.number());
    assertThat(counts(fault.before()))
        .as(where)
        .isEqualTo(
            slow.count(call ->
                call.callTime() >= strike.begin() - MARGIN
                    && call.callTime() < strike.begin()
                    && slow.outside(call.callTime())));
    assertThat(fault.before().nanos())
        .as(where)
        .isEqualTo(slow.nanosOutside(Math.max(0, strike.begin() - MARGIN), strike.begin()));
    assertThat(counts(fault.during()))
        .as(where)
        .isEqualTo(slow.count(call -> strike.holds(call.callTime())));
    assertThat(fault.during().nanos()).as(where).isEqualTo(strike.end() - strike.begin());
    assertThat(counts(fault.after()))
        .as(where)
        .isEqualTo(
            slow.count(call ->
                strike.healed()
                    && call.callTime() > strike.end()
                    && call.callTime() <= strike.end() + MARGIN
                    && slow.outside(call.callTime())));
    assertThat(fault.firstOkAfterBeginNanos()).as(where).isEqualTo(slow.firstOk(strike.begin()));
    assertThat(fault.firstOkAfterHealNanos())
        .as(where)
        .isEqualTo(strike.healed() ? slow.firstOk(strike.end()) : FaultWindow.NEVER);
    assertThat(fault.longestWithoutOkNanos()).as(where).isEqualTo(slow.longestWithoutOk(strike));
  }

  @Test
  void counts_a_cas_mismatch_as_answered_but_not_as_ok() {
    operation(0, 1, EventType.OK, null);
    operation(1, 2, EventType.FAIL, "cas-mismatch");
    operation(2, 3, EventType.FAIL, "not the leader");
    operation(3, 4, EventType.INFO, "timeout");

    Availability availability = Availability.of(new History(events));

    assertThat(availability.all()).isEqualTo(new OperationCounts(1, 1, 1, 1, 4 * SECOND));
    assertThat(availability.all().okRate()).hasValue(0.25);
    assertThat(availability.all().answeredRate()).hasValue(0.5);
    assertThat(availability.line()).isEqualTo("Success rate: 25.0% without faults");
  }

  /**
   * The node n1 is down for half of the time. Its clients ask more often than the others, or less.
   */
  @ParameterizedTest
  @CsvSource({"10, 1000, FAIL", "100, 100, FAIL", "2000, 10, INFO"})
  void one_node_of_three_costs_a_third_however_often_it_is_asked(
      int millisOfDead, int millisOfOthers, EventType ending) {
    Operation read = new Operation("read", "x", null);
    for (int millis = 0; millis < 20_000; millis++) {
      boolean isDown = millis >= 10_000;
      if (millis == 10_000) {
        nemesis(10, "start-kill", EventType.INVOKE);
      }
      for (String node : List.of("n1", "n2", "n3")) {
        boolean fails = isDown && node.equals("n1");
        if (millis % (fails ? millisOfDead : millisOfOthers) == 0) {
          for (EventType type : List.of(EventType.INVOKE, fails ? ending : EventType.OK)) {
            int process = events.size() - (type == EventType.INVOKE ? 0 : 1);
            events.add(
                new Event(events.size(), millis * 1_000_000L, process, type, read, node, null));
          }
        }
      }
    }

    Availability availability = Availability.of(new History(events));

    assertThat(availability.outsideFaults().okRate()).hasValue(1);
    assertThat(availability.underFaults().okRate()).hasValueCloseTo(2.0 / 3, within(0.001));
    assertThat(availability.all().okRate()).hasValueCloseTo(5.0 / 6, within(0.01));
  }

  @Test
  void counts_a_hanging_operation_at_its_invocation() {
    event(0, 0, EventType.INVOKE, null);
    nemesis(1, "start-kill", EventType.INVOKE);
    nemesis(2, "start-kill", EventType.INFO);
    event(5, 0, EventType.INFO, "timeout");
    nemesis(6, "stop-kill", EventType.INVOKE);
    nemesis(7, "stop-kill", EventType.INFO);

    Availability availability = Availability.of(new History(events));

    assertThat(availability.outsideFaults().info()).isEqualTo(1);
    assertThat(availability.underFaults().operations()).isZero();
  }

  @Test
  void ignores_operations_from_before_the_healing_in_the_recovery() {
    nemesis(0, "start-kill", EventType.INVOKE);
    nemesis(1, "start-kill", EventType.INFO);
    event(2, 0, EventType.INVOKE, null);
    nemesis(3, "stop-kill", EventType.INVOKE);
    nemesis(4, "stop-kill", EventType.INFO);
    event(5, 0, EventType.OK, null);
    operation(6, 8, EventType.OK, null);

    FaultAvailability fault = Availability.of(new History(events)).faults().get(0);

    assertThat(fault.firstOkAfterHealNanos()).isEqualTo(4 * SECOND);
    assertThat(fault.firstOkAfterBeginNanos()).isEqualTo(5 * SECOND);
    assertThat(fault.longestWithoutOkNanos()).isEqualTo(4 * SECOND);
  }

  @Test
  void leaves_a_rest_of_all_clients_out_of_the_recovery() {
    nemesis(0, "start-kill", EventType.INVOKE);
    nemesis(1, "start-kill", EventType.INFO);
    event(2, 0, EventType.INVOKE, null);
    nemesis(3, "stop-kill", EventType.INVOKE);
    nemesis(4, "stop-kill", EventType.INFO);
    event(6, 0, EventType.OK, null);
    operation(16, 17, EventType.OK, null);

    assertThat(Availability.of(new History(events)).slowestRecoverySeconds()).hasValue(3);
  }

  @Test
  void extends_a_fault_that_was_never_healed_to_the_end() {
    nemesis(1, "start-pause", EventType.INVOKE);
    operation(5, 9, EventType.OK, null);

    Availability availability = Availability.of(new History(events));

    assertThat(availability.faults().get(0).during().nanos()).isEqualTo(8 * SECOND);
    assertThat(availability.faults().get(0).firstOkAfterHealNanos()).isEqualTo(FaultWindow.NEVER);
    assertThat(availability.outsideFaults().nanos()).isEqualTo(SECOND);
    assertThat(availability.outsideFaults().okRate()).isEmpty();
    assertThat(availability.line()).startsWith("Success rate: – without faults");
  }

  @Test
  void extends_a_fault_whose_healing_was_refused_to_the_end() {
    pauseWhoseHealIsRefused("installed");
    operation(5, 9, EventType.OK, null);

    FaultAvailability fault = Availability.of(new History(events)).faults().get(0);

    assertThat(fault.fault().healed()).isFalse();
    assertThat(fault.during().nanos()).isEqualTo(8 * SECOND);
    assertThat(fault.firstOkAfterHealNanos()).isEqualTo(FaultWindow.NEVER);
    assertThat(fault.fault().healing().refused()).isTrue();
  }

  /** A fault that was never in force needs no healing. */
  @Test
  void ends_a_fault_that_was_never_in_force() {
    pauseWhoseHealIsRefused("refused");
    operation(5, 9, EventType.OK, null);

    assertThat(Availability.of(new History(events)).faults().get(0).fault().healedNanos())
        .isEqualTo(4 * SECOND);
  }

  @Test
  void accepts_an_empty_history() {
    Availability availability = Availability.of(new History(List.of()));

    assertThat(availability.all()).isEqualTo(new OperationCounts(0, 0, 0, 0, 0));
    assertThat(availability.all().okPerSecond()).isEmpty();
    assertThat(availability.faults()).isEmpty();
  }

  private void operation(long from, long to, EventType type, String error) {
    int process = events.size();
    event(from, process, EventType.INVOKE, null);
    event(to, process, type, error);
  }

  private void event(long second, int process, EventType type, String error) {
    Operation operation = new Operation("cas", "x", List.of(1, 2));
    long time = second * SECOND;
    events.add(new Event(events.size(), time, process, type, operation, null, error));
  }

  private void pauseWhoseHealIsRefused(String installing) {
    nemesis(1, "start-pause", EventType.INVOKE);
    nemesis(2, "start-pause", EventType.INFO, installing);
    nemesis(3, "stop-pause", EventType.INVOKE);
    nemesis(4, "stop-pause", EventType.INFO, "refused");
  }

  private void nemesis(long second, String f, EventType type) {
    nemesis(second, f, type, "unknown");
  }

  private void nemesis(long second, String f, EventType type, String status) {
    Map<String, Object> value = Map.of("strike", 1, "evidence", Map.of("status", status));
    Operation operation = new Operation(f, null, value);
    long time = second * SECOND;
    events.add(new Event(events.size(), time, Event.NEMESIS, type, operation, null, null));
  }

  private static List<Long> counts(OperationCounts tally) {
    return List.of(tally.ok(), tally.refused(), tally.fail(), tally.info());
  }
}
