package dev.ordeal.harness.recovery.calls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.environment.CallTaps;
import dev.ordeal.harness.walk.StepText;
import dev.ordeal.harness.walk.WalkStep;
import dev.ordeal.report.search.CallFault;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class CallMapTests {
  private static final String ENCRYPTED = "\27\3\3\0\40";

  private static RecordedRun run(UnaryOperator<Traffic> tests) {
    return tests
        .apply(new Traffic(new RecordedRun(new CallNames(), Optional.empty(), () -> 0)))
        .run();
  }

  private static CallMap learned(UnaryOperator<Traffic> tests) {
    return CallMap.of(run(tests), run(tests));
  }

  private static List<String> words(CallMap map) {
    return map.entries().stream().map(each -> each.call().words()).toList();
  }

  @Test
  void a_call_of_a_worker_belongs_to_no_request_even_if_one_is_under_way() {
    CallMap map =
        learned(
            tests -> {
              CallTaps.Observer request = tests.request("POST /jobs");
              tests
                  .call("web", ENCRYPTED)
                  .call("worker", "delete from jobs")
                  .call("web", ENCRYPTED);
              request.answered(Traffic.http(202, ""));
              return tests;
            });

    assertThat(words(map))
        .containsExactly(
            "call 1, in POST /jobs", "DELETE jobs, outside of requests", "call 2, in POST /jobs");
  }

  @Test
  void a_call_that_comes_in_another_request_each_time_is_known_by_its_place_in_the_run() {
    CallMap map =
        CallMap.of(
            run(tests -> tests.exchange("GET /a", 200, "", "ping").exchange("GET /b", 200, "")),
            run(tests -> tests.exchange("GET /a", 200, "").exchange("GET /b", 200, "", "ping")));

    assertThat(words(map)).containsExactly("PING, outside of requests");
  }

  @Test
  void tests_whose_calls_differ_each_time_get_one_line() {
    CallMap map =
        CallMap.of(
            run(tests -> tests.exchange("GET /a", 200, "", "select * from apples")),
            run(tests -> tests.exchange("GET /a", 200, "", "select * from pears")));

    assertThat(map.entries()).isEmpty();
    assertThat(map.obstacle()).contains("the tests cause different calls in each run");
  }

  @Test
  void a_statement_that_has_been_prepared_meanwhile_is_found_by_its_place() {
    WalkStep.BreakCall step =
        CallOrder.of(learned(tests -> tests.exchange("POST /a", 200, "", "ping", "insert into a")))
            .get(0);

    RecordedRun later = run(tests -> tests.exchange("POST /a", 200, "", "ping", "B S_1", "B S_2"));

    assertThat(later.calls())
        .extracting(call -> call.standsFor(step.call(), step.position().getAsInt()))
        .containsExactly(false, true, false);
  }

  @Test
  void new_names_come_before_repeats_commits_first_and_each_line_reads_back() {
    List<WalkStep.BreakCall> order =
        CallOrder.of(
            learned(
                tests ->
                    tests
                        .exchange("GET /a", 200, "", "select * from a", "select * from a")
                        .exchange("POST /a", 200, "", "insert into a", "insert into a", "commit")
                        .exchange("POST /a", 200, "", "select * from b", "commit")));

    assertThat(order)
        .filteredOn(step -> step.way() == CallFault.DROP_CALL)
        .extracting(step -> step.call().words() + (step.resends() > 0 ? ", repeated" : ""))
        .containsExactly(
            "COMMIT, in POST /a, repeated",
            "INSERT a, in POST /a, repeated",
            "SELECT a, in GET /a, repeated",
            "SELECT b, in POST /a #2, repeated",
            "COMMIT, in POST /a #2",
            "INSERT a, in POST /a",
            "SELECT a, in GET /a");
    assertThat(order).filteredOn(step -> step.way() == CallFault.DROP_REPLY).hasSize(7);
    assertThat(order).filteredOn(step -> step.way() == CallFault.HOLD_REPLY).hasSize(1);
    for (WalkStep.BreakCall step : order) {
      for (WalkStep each : List.of(step, CallOrder.inRuns(step))) {
        assertThat(StepText.read(StepText.of(each), List.of())).isEqualTo(each);
      }
    }
  }
}
