package dev.ordeal.recovery.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.target.ServicesTarget.Service;
import dev.ordeal.recovery.Observation;
import dev.ordeal.recovery.table.Job.Kind;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.runner.cells.RecoveryResult;
import dev.ordeal.runner.cells.RecoveryResult.OtherCause;
import dev.ordeal.runner.cells.RecoveryResult.Outcome;
import dev.ordeal.runner.cells.RecoveryTrials;
import dev.ordeal.runner.cells.RecoveryTrials.Cell;
import dev.ordeal.runner.cells.ServiceFault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tells the planner of single trials. {@code WholeSearchTests} has the laws of whole searches. */
class TablePlannerTests {
  private static final Duration LIMIT = Duration.ofMinutes(3);

  private final List<Command> commands = new ArrayList<>();
  private final TablePlanner planner = new TablePlanner(LIMIT, commands::add);

  private static RecoveryTrials table(int services) {
    List<Service> all =
        IntStream.range(0, services)
            .mapToObj(i ->
                new Service("s" + i, List.of("n" + i), false, true, false, List.of(), Set.of()))
            .toList();
    return new RecoveryTrials(
        all,
        Stream.of(
                ServiceFault.OUTAGE, ServiceFault.KILL, ServiceFault.RESTART, ServiceFault.REPLACE)
            .flatMap(fault -> all.stream().map(service -> new Cell(service, fault)))
            .toList(),
        List.of());
  }

  private Question firstOf(RecoveryTrials trials) {
    planner.plan(trials, trials.cells());
    planner.repeatFailures();
    return planner.waiting().findFirst().orElseThrow();
  }

  private void ends(Question question, Kind kind, Outcome outcome) {
    planner.begin(question.trial(kind), List.of());
    hear(question.trial(kind), outcome);
  }

  private void hear(Job job, Outcome outcome) {
    planner.learn(Report.of(job, RecoveryResult.of(outcome, "")));
    planner.settle(/* hasControlCopy= */ true);
  }

  private void passWithoutFault() {
    planner.controls().observed(new Observation(0, 0, 0, Optional.empty(), "", List.of()), true);
    hear(new Job.OneRun(), Outcome.RECOVERED);
  }

  @Test
  void no_failure_counts_until_the_tests_can_fail_and_have_passed_without_a_fault_after_it() {
    Question cell = firstOf(table(1));
    passWithoutFault();
    ends(cell, Kind.RESTARTS, Outcome.BROKEN);
    ends(cell, Kind.ALONE, Outcome.BROKEN);
    hear(new Job.StopAll(), Outcome.RECOVERED);
    assertThat(cell.isSuspected()).isTrue();

    passWithoutFault();
    assertThat(cell.isConfirmed()).isTrue();
  }

  @Test
  void a_suspected_cell_is_shown_once_even_if_a_later_restart_suggests_another_cause() {
    Question cell = firstOf(table(1));
    for (Kind kind : List.of(Kind.ALONE, Kind.RESTARTS)) {
      planner.begin(cell.trial(kind), List.of());
      planner.suspect(cell.trial(kind), List.of("the tests still fail"));
    }

    for (String cause : List.of("s0 is stuck", "several services are stuck")) {
      planner.explain(
          cell.trial(Kind.RESTARTS),
          new Diagnosis(cause, cause, List.of(), Diagnosis.Symptom.NEEDS_A_RESTART));
      planner.showFindings();
    }

    assertThat(commands).filteredOn(Command.Show.class::isInstance).hasSize(1);
    assertThat(planner.pendingFindings())
        .extracting(Diagnosis::title)
        .containsExactly("s0 is stuck");
  }

  @Test
  void a_failure_waits_for_the_check_that_the_tests_can_fail() {
    Question cell = firstOf(table(1));
    ends(cell, Kind.RESTARTS, Outcome.BROKEN);
    ends(cell, Kind.ALONE, Outcome.BROKEN);
    passWithoutFault();
    assertThat(cell.isSuspected()).isTrue();

    hear(new Job.StopAll(), Outcome.RECOVERED);
    assertThat(cell.isConfirmed()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "ALONE, BROKEN, RESTARTS",
    "ALONE, LOST, AGAIN",
    "SHARED, UNCLEAR, ALONE",
    "SHARED, LOST, ALONE"
  })
  void a_failure_that_a_second_copy_does_not_show_is_unclear(
      Kind first, Outcome once, Kind second) {
    Question cell = firstOf(table(1));
    ends(cell, first, once);

    for (int left = second == Kind.RESTARTS ? 4 : 1; left > 0; left--) {
      assertThat(planner.repeats()).extracting(Job.Trial::kind).containsExactly(second);
      ends(cell, second, Outcome.RECOVERED);
    }
    assertThat(cell.answer().orElseThrow().result().outcome()).isEqualTo(Outcome.UNCLEAR);
  }

  @Test
  void a_failure_that_needs_a_certain_moment_counts_once_a_further_repeat_has_shown_it() {
    Question cell = firstOf(table(1));
    hear(new Job.StopAll(), Outcome.RECOVERED);
    ends(cell, Kind.ALONE, Outcome.BROKEN);
    ends(cell, Kind.RESTARTS, Outcome.RECOVERED);
    passWithoutFault();
    assertThat(cell.isSuspected()).isTrue();

    ends(cell, Kind.RESTARTS, Outcome.BROKEN);
    passWithoutFault();

    assertThat(cell.isConfirmed()).isTrue();
    assertThat(List.of(cell.failedTrials(), cell.trials())).containsExactly(2, 3);
  }

  @Test
  void cells_that_fail_alike_share_one_diagnosis() {
    firstOf(table(1));
    for (Question cell : planner.waiting().toList()) {
      planner.begin(cell.trial(Kind.ALONE), List.of());
      planner.suspect(cell.trial(Kind.ALONE), List.of("It fails."));
    }

    assertThat(planner.likelyNeeds()).extracting(Job.Trial::kind).containsExactly(Kind.RESTARTS);
  }

  @Test
  void first_starts_go_on_until_one_fails_or_its_call_does_not_come() {
    RecoveryTrials table = table(2);
    List<Cell> cells =
        Stream.of(2, 20, 100, 300, 3_000)
            .flatMap(call ->
                table.services().stream()
                    .map(each ->
                        new Cell(
                            each,
                            ServiceFault.FIRST_START,
                            OptionalInt.of(call),
                            Optional.empty())))
            .toList();
    planner.plan(table, cells);
    List<String> tried = new ArrayList<>();
    while (planner.waiting().findAny().isPresent()) {
      Question next = planner.waiting().findFirst().orElseThrow();
      String name = next.fault().name();
      tried.add(name.replace(", first start at call", ""));
      planner.begin(next.trial(Kind.ALONE), List.of());
      Outcome outcome =
          name.equals("s0, first start at call 20") ? Outcome.BROKEN : Outcome.RECOVERED;
      planner.learn(
          new Report(
              next.trial(Kind.ALONE),
              List.of(RecoveryResult.of(outcome, "")),
              !name.endsWith("00"),
              Optional.empty()));
      planner.settle(/* hasControlCopy= */ false);
    }

    assertThat(tried).containsExactly("s0 2", "s1 2", "s0 20", "s1 20", "s1 100");
  }

  @Test
  void the_day_follows_the_main_faults_so_that_a_trial_for_each_of_those_gives_a_pass() {
    RecoveryTrials main = table(2);
    Service first = main.cells().get(0).service();
    RecoveryTrials all =
        main.with(List.of(new Cell(first, ServiceFault.PAUSE), new Cell(first, ServiceFault.DAY)));
    SimulatedRounds rounds = new SimulatedRounds(all, Duration.ZERO);

    assertThat(IntStream.generate(rounds::next).limit(10))
        .containsExactly(0, 1, 2, 3, 4, 5, 6, 7, 9, 8);
  }

  @Test
  void later_rounds_leave_out_failed_cells_and_an_unclear_cell_is_repeated_undisturbed() {
    SimulatedRounds rounds = new SimulatedRounds(table(1), Duration.ZERO);
    RecoveryResult unclear = RecoveryResult.of(Outcome.UNCLEAR, "", OtherCause.LEFTOVERS);
    List<Integer> numbers = new ArrayList<>();
    while (numbers.size() < 9) {
      int number = rounds.next();
      numbers.add(number);
      rounds.learn(
          number,
          Map.of(0, RecoveryResult.of(Outcome.BROKEN, ""), 1, unclear, 10, unclear)
              .getOrDefault(number, RecoveryResult.of(Outcome.RECOVERED, "")),
          true);
    }

    assertThat(numbers).containsExactly(0, 1, 5, 2, 3, 9, 10, 6, 11);
  }
}
