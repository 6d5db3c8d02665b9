package dev.ordeal.harness.confirm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.History;
import dev.ordeal.history.Operation;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.runner.SimulatedState;
import dev.ordeal.runner.SimulatedState.TimedEvent;
import dev.ordeal.simulator.event.ProgramEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MovesTests {
  private static final long SECOND = 1_000_000_000L;

  private final List<Event> history = new ArrayList<>();
  private final List<TimedEvent> events = new ArrayList<>();

  private void add(int second, int process, EventType type, Operation operation) {
    history.add(new Event(history.size(), second * SECOND, process, type, operation, "n1", null));
  }

  private void write(int second, EventType outcome) {
    add(second, 0, EventType.INVOKE, new Operation("write", "k", 1L));
    add(second, 0, outcome, new Operation("write", "k", 1L));
  }

  private void fault(int second, String verb, String family, long number, String node) {
    Map<String, Object> value =
        Map.of("strike", number, "fault", family, "what", node, "nodes", List.of(node));
    add(second, Event.NEMESIS, EventType.INVOKE, new Operation(verb + "-" + family, null, value));
  }

  private void fsync(double second, boolean after, boolean sprung) {
    ProgramEvent event = new ProgramEvent("n1", after, ProgramEvent.Kind.FSYNC, "log.17");
    events.add(new TimedEvent((long) (second * SECOND), event, sprung));
  }

  private Moves moves() {
    return Moves.of(new History(history), Long.MAX_VALUE, 1, Faults.BUILT_IN);
  }

  private List<Hold> holds() {
    return Hold.all(moves().made(), events, List.of());
  }

  @Test
  void of_the_tries_that_only_wait_for_a_node_the_first_two_uncertain_ones_remain() {
    write(0, EventType.OK);
    write(1, EventType.FAIL);
    for (int second = 2; second < 6; second++) {
      write(second, EventType.INFO);
    }

    assertThat(moves().made())
        .extracting(Move::atNanos)
        .containsExactly(0L, 2 * SECOND, 3 * SECOND);
    assertThat(moves().unanswered()).hasSize(3);
  }

  @Test
  void the_fault_that_ends_when_the_walk_gives_up_stays_in_force() {
    fault(1, "start", "kill", 1, "n3");
    fault(181, "stop", "kill", 1, "n3");

    Moves moves = Moves.of(new History(history), 181 * SECOND, 1, Faults.BUILT_IN);

    assertThat(moves.made()).singleElement().isInstanceOf(Move.Begin.class);
  }

  @Test
  void a_request_that_was_under_way_at_a_fault_remains_although_it_failed() {
    add(1, 0, EventType.INVOKE, new Operation("write", "k", 1L));
    fault(2, "start", "kill", 1, "n2");
    add(3, 0, EventType.FAIL, new Operation("write", "k", 1L));
    write(4, EventType.FAIL);

    assertThat(moves().made()).extracting(Move::atNanos).containsExactly(SECOND, 2 * SECOND);
  }

  @Test
  void a_paused_node_does_not_run_before_it_is_killed_but_a_killed_one_starts_before_its_pause() {
    fault(0, "start", "pause", 1, "n1");
    fault(1, "stop", "pause", 1, "n1");
    fault(1, "start", "kill", 2, "n1");
    fault(2, "stop", "kill", 2, "n1");
    fault(2, "start", "pause", 3, "n1");

    List<Move> made = moves().made();

    assertThat(made).hasSize(4);
    assertThat(((Move.Begin) made.get(1)).replaces()).isEqualTo(Optional.of(1));
    assertThat(made.get(2)).isInstanceOf(Move.End.class);
  }

  private List<Race> races(Map<Integer, String> leaders) {
    List<String> nodes = List.of("n1", "n2", "n3");
    Map<Integer, SimulatedState> states = new HashMap<>();
    leaders.forEach(
        (move, node) -> states.put(move, new SimulatedState(nodes, Map.of("g", node), List.of())));
    return Race.all(moves().made(), states, nodes);
  }

  @Test
  void a_leader_that_restarts_at_once_races_the_election_but_a_follower_does_not() {
    fault(0, "start", "kill", 1, "n1");
    fault(0, "stop", "kill", 1, "n1");
    fault(1, "start", "kill", 2, "n2");
    fault(1, "stop", "kill", 2, "n2");
    write(2, EventType.OK);

    assertThat(races(Map.of(0, "n2", 2, "n2")))
        .containsExactly(new Race(2, 3, List.of("n2"), List.of("n1", "n3")));
  }

  @Test
  void there_is_no_race_if_the_others_cannot_elect_without_the_restarted_node() {
    fault(0, "start", "pause", 1, "n1");
    fault(1, "start", "kill", 2, "n2");
    fault(1, "stop", "kill", 2, "n2");

    assertThat(races(Map.of(0, "n2", 1, "n2"))).isEmpty();
  }

  @Test
  void a_slow_fsync_is_held_for_the_fault_that_lands_in_it_and_then_for_its_rest() {
    write(0, EventType.OK);
    fsync(0.1, false, false);
    fsync(0.9, true, false);
    write(1, EventType.OK);
    fsync(1.5, false, false);
    fault(2, "start", "kill", 1, "n2");
    fsync(3, true, false);
    fault(4, "start", "kill", 2, "n3");

    assertThat(holds())
        .singleElement()
        .satisfies(hold -> {
          assertThat(hold.words()).isEqualTo("before fsync \"log.*\" #1 at n1");
          assertThat(List.of(hold.from(), hold.first(), hold.last())).containsExactly(1, 2, 2);
          assertThat(hold.restNanos()).isEqualTo(SECOND);
        });
  }

  @Test
  void a_trap_is_set_at_the_last_fault_if_its_event_is_the_first_since_then() {
    fault(0, "start", "kill", 1, "n2");
    write(1, EventType.OK);
    fsync(2, true, true);
    fault(2, "start", "power", 2, "n1");

    assertThat(holds())
        .singleElement()
        .satisfies(hold -> {
          assertThat(hold.isTrap()).isTrue();
          assertThat(List.of(hold.count(), hold.from(), hold.first())).containsExactly(1, 0, 2);
        });
  }
}
