package dev.ordeal.recovery.calls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.CallTaps;
import dev.ordeal.report.search.CallFault;
import dev.ordeal.runner.walk.StepText;
import dev.ordeal.runner.walk.WalkStep;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CallMapTests {
  private static final String ENCRYPTED = "\27\3\3\0\40";

  private static RecordedRun run(UnaryOperator<MadeUpCalls> tests) {
    return tests
        .apply(new MadeUpCalls(new RecordedRun(new CallNames(), Optional.empty(), () -> 0)))
        .run();
  }

  private static CallMap learned(UnaryOperator<MadeUpCalls> tests) {
    return CallMap.of(run(tests), run(tests));
  }

  private static List<String> words(CallMap map) {
    return map.entries().stream().map(each -> each.call().words()).toList();
  }

  @Test
  void a_call_of_a_worker_is_not_counted_in_the_request_that_is_under_way() {
    CallMap map =
        learned(tests -> {
          CallTaps.Observer request = tests.request("POST /jobs");
          tests.call("web", ENCRYPTED).call("worker", "delete from jobs").call("web", ENCRYPTED);
          request.answered(MadeUpCalls.http(202, ""));
          return tests;
        });

    assertThat(words(map))
        .containsExactly(
            "call 1, in POST /jobs", "DELETE jobs, after POST /jobs", "call 2, in POST /jobs");
  }

  @Test
  void a_workers_polls_are_counted_from_the_write_that_leaves_its_job() {
    UnaryOperator<MadeUpCalls> job =
        tests ->
            tests
                .exchange("POST /jobs", 202, "", "lpush")
                .call("worker", "lpop")
                .call("worker", "hset");
    CallMap map =
        CallMap.of(
            run(job), run(tests -> job.apply(tests.call("worker", "lpop").call("worker", "lpop"))));

    assertThat(map.entries())
        .extracting(each -> each.call().words() + " #" + each.call().number())
        .containsExactly(
            "LPUSH, in POST /jobs #1", "LPOP, after POST /jobs #1", "HSET, after POST /jobs #1");
  }

  @Test
  void a_caller_dies_between_two_writes_but_not_within_a_transaction_or_after_its_last_write() {
    CallMap map =
        learned(tests ->
            tests.exchange(
                "POST /orders",
                201,
                "",
                "setnx",
                "begin",
                "insert into orders",
                "insert into items",
                "commit",
                "select 1",
                "del"));

    assertThat(CallOrder.of(map))
        .filteredOn(step -> step.way() == CallFault.KILL_CALLER)
        .extracting(step -> step.call().name())
        .containsExactly("SETNX", "COMMIT");
  }

  @Test
  void only_a_call_in_plain_http_gets_an_error_answer() {
    CallMap map =
        learned(tests ->
            tests.exchange(
                "GET /a", 200, "", ENCRYPTED, "PRI * HTTP/2.0", "get", "GET /keys HTTP/1.1"));

    assertThat(CallOrder.of(map))
        .filteredOn(step -> step.way().isErrorAnswer())
        .extracting(step -> step.call().name())
        .containsExactly("GET /keys", "GET /keys");
  }

  @Test
  void
      of_the_calls_after_a_start_only_those_are_broken_that_fetch_something_and_never_come_again() {
    RecordedRun steady = run(tests -> tests.exchange("GET /a", 200, "", "select * from notes"));
    RecordedRun start =
        run(tests ->
            tests
                .call("web", "create table notes")
                .call("web", ENCRYPTED)
                .call("web", "select * from settings")
                .call("web", "select * from settings")
                .exchange("GET /a", 200, "", "GET /keys HTTP/1.1", "select * from notes"));

    assertThat(CallOrder.ofStart(CallMap.madeOnce("web", start, List.of(steady))))
        .extracting(step -> step.way().word() + " " + step.call().name())
        .containsExactly(
            "answer-503 GET /keys", "drop-call GET /keys", "drop-call SELECT settings");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "answer-503 \"GET /keys\" #1 from web to auth after its start",
        "answer-429 \"POST /charges\" #2 from web to pay in \"POST /orders\" #1, or call 3, resent 32 times",
        "kill-caller \"BRPOP\" #1 from worker to db after \"POST /jobs\" #2",
        "answer-503 \"GET /rates\" #1 from web to bank on a fresh stack",
        "keep-failing \"XADD\" #1 from web to db in \"POST /users\" #1, or call 2",
        "delay-push \"push\" #1 from standby to db after \"POST /notes\" #1",
        "overlap \"SELECT carts\" #1 from web to db in \"POST /checkout\" #1, by another user",
        "learn-calls of web after its start",
        "action switchover",
        "refuse mail.example.org:25",
        "jump-clocks 86400s"
      })
  void a_step_is_written_as_it_was_read(String line) {
    assertThat(StepText.of(StepText.read(line, List.of()))).isEqualTo(line);
  }

  @Test
  void a_call_that_comes_in_another_request_each_time_is_known_by_its_place_in_the_run() {
    CallMap map =
        CallMap.of(
            run(tests -> tests.exchange("GET /a", 200, "", "info").exchange("GET /b", 200, "")),
            run(tests -> tests.exchange("GET /a", 200, "").exchange("GET /b", 200, "", "info")));

    assertThat(words(map)).containsExactly("INFO, outside of requests");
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
        CallOrder.of(learned(tests -> tests.exchange("POST /a", 200, "", "info", "insert into a")))
            .get(0);

    RecordedRun later = run(tests -> tests.exchange("POST /a", 200, "", "info", "B S_1", "B S_2"));

    assertThat(later.calls())
        .extracting(call -> call.standsFor(step.call(), step.position().getAsInt()))
        .containsExactly(false, true, false);
  }

  @Test
  void new_names_come_before_repeats_commits_first_and_each_line_reads_back() {
    List<WalkStep.BreakCall> order =
        CallOrder.of(
            learned(tests ->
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
