package dev.ordeal.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Threads that are stuck or busy, failed asserts and last exceptions. */
class StuckTests {
  private static final String PROGRAMS = "dev.ordeal.simulator.programs";

  /** Plays a script, and leaves out exit codes, line numbers and those of lambdas. */
  private static List<String> run(String... script) throws Exception {
    return Script.run(script).stream()
        .filter(line -> !line.contains(" ended with "))
        .map(line -> line.replaceAll("(?<=\\w):\\d+| < Stuck.lambda\\S*\\w", ""))
        .toList();
  }

  @Test
  void threads_that_wait_for_each_other_without_a_time_out_are_a_deadlock() throws Exception {
    List<String> lines =
        run(
            "start n1 Stuck monitors",
            "start n2 Stuck mixed",
            "start n3 Stuck notified",
            "start n4 Stuck timed",
            "start n5 Stuck interruptible",
            "wait 1000",
            "kill n1",
            "power-off n2");

    assertThat(lines)
        .hasSize(3)
        .contains(
            "DEADLOCK: Threads of n1 wait for each other:"
                + " \"a\" waits in Stuck.inside < Stuck.inside for a lock that \"b\" holds;"
                + " \"b\" waits in Stuck.inside < Stuck.inside for a lock that \"a\" holds.",
            "DEADLOCK: Threads of n2 wait for each other:"
                + " \"a\" waits in Stuck.locked < Stuck.inside for a lock that \"b\" holds;"
                + " \"b\" waits in Stuck.inside < Stuck.locked for a lock that \"a\" holds.")
        .anyMatch(line -> line.startsWith("DEADLOCK: Threads of n3"));
  }

  @Test
  void busy_loops_need_few_steps_and_delay_no_other_thread() throws Exception {
    assertThat(
            run(
                "budget 1000000",
                "start n1 Stuck spin",
                "start n2 Stuck yield",
                "start n3 Stuck park",
                "start n4 Stuck list",
                "wait 102000"))
        .contains("n1: slept 100 s", "n2: slept 100 s", "n3: slept 100 s", "n4: slept 100 s")
        .noneMatch(line -> line.startsWith("problem") || line.startsWith("SPIN"));
  }

  @Test
  void a_busy_loop_that_does_much_in_each_turn_needs_few_turns() throws Exception {
    assertThat(run("start n1 Stuck create", "wait 21000"))
        .singleElement()
        .asString()
        .matches("n1: \\d million objects");
  }

  @Test
  void only_a_thread_that_has_done_nothing_but_compute_for_a_minute_spins() throws Exception {
    List<String> lines =
        run(
            "start n1 Stuck spin",
            "start n2 Stuck list",
            "start n3 Stuck spin",
            "wait 1000",
            "pause n3",
            "wait 69500");

    assertThat(lines)
        .containsExactly(
            "SPIN: Thread \"main\" of n1 spins in Stuck.busy < Stuck.main:"
                + " for 70 s it has neither waited nor made a system call.");
  }

  @Test
  void a_thread_that_spins_for_good_uses_little_of_the_budget() throws Exception {
    assertThat(run("budget 500000", "start n1 Stuck spin", "wait 1000000"))
        .noneMatch(line -> line.startsWith("problem"));
  }

  @Test
  void a_simulation_stops_when_its_budget_is_used_up() throws Exception {
    assertThat(run("budget 1000", "start n1 Stuck spin", "wait 1000"))
        .singleElement()
        .asString()
        .startsWith("problem: the simulation has used up its budget of 1000 steps after")
        .endsWith("the last in thread n1 main");
  }

  @Test
  void an_assert_that_is_on_and_fails_is_a_defect_even_if_it_is_caught() throws Exception {
    List<String> lines =
        run(
            "asserts n1 -ea",
            "asserts n3 -ea -da:" + PROGRAMS + "...",
            "asserts n4 -ea:" + PROGRAMS + ".Stuck -da:dev...",
            "start n1 Stuck assert",
            "start n2 Stuck assert",
            "start n3 Stuck assert",
            "start n4 Stuck assert",
            "wait 100",
            "start n1 Disk list",
            "wait 100");

    assertThat(lines)
        .filteredOn(line -> line.startsWith("ASSERT"))
        .containsExactlyInAnyOrder(
            "ASSERT: An assert of n1 failed in Stuck.mustBeNegative < Stuck.check < Stuck.main, in thread \"main\":"
                + " count is 2",
            "ASSERT: An assert of n4 failed in Stuck.mustBeNegative < Stuck.check < Stuck.main, in thread \"main\":"
                + " count is 2");
  }

  @Test
  void a_host_knows_the_last_exception_of_its_last_program() throws Exception {
    List<String> lines =
        run(
            "start n1 Stuck fail",
            "start n2 Stuck log",
            "start n3 Stuck swallow",
            "wait 100",
            "exception n1",
            "exception n2",
            "exception n3",
            "start n1 Disk list",
            "wait 100",
            "exception n1");

    assertThat(lines)
        .filteredOn(line -> line.startsWith("exception"))
        .containsExactly(
            "exception: java.lang.IllegalStateException: cannot,"
                + " caused by java.io.IOException: no epoch",
            "exception: java.lang.IllegalStateException: last, caused by java.io.IOException: root",
            "exception: java.lang.IllegalStateException: in a,"
                + " caused by java.lang.NumberFormatException: For input string: \"x\"",
            "exception: none");
  }

  @Test
  void a_task_that_submits_itself_for_good_spins_and_lets_time_pass() throws Exception {
    assertThat(run("start n1 Stuck resubmit", "start n2 Stuck refork", "wait 70000"))
        .hasSize(2)
        .allMatch(line -> line.startsWith("SPIN"));
  }
}
