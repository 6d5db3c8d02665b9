package dev.ordeal.harness.recovery.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.recovery.Observation;
import dev.ordeal.harness.recovery.Patience;
import dev.ordeal.harness.recovery.RecoveryResult;
import dev.ordeal.harness.recovery.RecoveryResult.Outcome;
import dev.ordeal.harness.recovery.RecoveryTrials;
import dev.ordeal.harness.recovery.RecoveryTrials.Cell;
import dev.ordeal.harness.recovery.ServiceFault;
import dev.ordeal.harness.recovery.calls.CallMap;
import dev.ordeal.harness.recovery.table.Job.Kind;
import dev.ordeal.harness.target.ServicesTarget.Service;
import dev.ordeal.harness.walk.Call;
import dev.ordeal.harness.walk.WalkStep;
import dev.ordeal.report.search.CallRow;
import dev.ordeal.report.search.Diagnosis;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Plans the tables of made-up stacks, in made-up seconds. */
class TablePlannerTests {
  private static final int LIMIT = 180;
  private static final int SLACK = 40;
  private static final int SUSPICION = 20;
  private static final int WATCH = 30;
  private static final int CALLS_AT_START = 30;

  /** What a fault does to a made-up stack, and the outcome that its cell must get. */
  private enum Effect {
    NONE(Outcome.RECOVERED, 1),
    SLOW(Outcome.RECOVERED, 100),
    LATE(Outcome.RECOVERED, 300),
    STUCK(Outcome.BROKEN, Integer.MAX_VALUE),
    LOSES(Outcome.LOST, 1),
    /** No restart helps, also if no test was interrupted. */
    DAMAGES(Outcome.BROKEN, Integer.MAX_VALUE),
    /** Only an interrupted run of the tests leaves something behind. */
    TRIPS_TESTS(Outcome.UNCLEAR, Integer.MAX_VALUE);

    private final Outcome expected;
    private final int seconds;

    Effect(Outcome expected, int seconds) {
      this.expected = expected;
      this.seconds = seconds;
    }
  }

  /** What a broken call does, and the state that all calls to its service must end in. */
  private enum CallEffect {
    HONEST(CallRow.State.RECOVERED),
    LOSES(CallRow.State.FAILED),
    LOSES_AFTER_OTHER_FAULTS(CallRow.State.NOT_CONFIRMED);

    private final CallRow.State expected;

    CallEffect(CallRow.State expected) {
      this.expected = expected;
    }
  }

  private static RecoveryTrials table(int services) {
    List<Service> all =
        IntStream.range(0, services)
            .mapToObj(
                i ->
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

  /** A place whose copies only let time pass. */
  private static final class MadeUp implements TablePlanner.Listener {
    private record Event(long second, long number, Runnable action) {}

    private final RecoveryTrials trials;
    private final Function<Cell, Effect> effects;
    private final SplittableRandom random;
    private final int capacity;
    private final TablePlanner planner;
    private final PriorityQueue<Event> events =
        new PriorityQueue<>(Comparator.comparing(Event::second).thenComparing(Event::number));
    private final List<Copy> copies = new ArrayList<>();
    private final List<Job> begun = new ArrayList<>();
    private final Map<Cell, Outcome> outcomes = new HashMap<>();
    private final Map<Job, Long> endedAt = new HashMap<>();
    private long now;
    private long numbers;
    private long lastControlRunBegan = -1;
    private boolean hasStoppedAll;
    private boolean answersControls = true;

    /** The calls to each of these services fail in their way. */
    private final Map<String, CallEffect> calls;

    private final List<String> failedCalls = new ArrayList<>();

    MadeUp(RecoveryTrials trials, Function<Cell, Effect> effects, int capacity, long seed) {
      this(trials, effects, Map.of(), capacity, seed);
    }

    MadeUp(
        RecoveryTrials trials,
        Function<Cell, Effect> effects,
        Map<String, CallEffect> calls,
        int capacity,
        long seed) {
      this.calls = calls;
      this.trials = trials;
      this.effects = effects;
      this.capacity = capacity;
      random = new SplittableRandom(seed);
      planner =
          new TablePlanner(
              trials,
              trials.cells(),
              Duration.ofSeconds(LIMIT),
              calls.isEmpty() ? Optional.empty() : Optional.of(all -> all),
              this);
    }

    private void after(long seconds, Runnable action) {
      events.add(new Event(now + seconds + random.nextInt(4), numbers++, action));
    }

    MadeUp run() {
      while (!planner.isOver() && now < 100_000) {
        for (Optional<Copy> copy = planner.addCopy(2, random.nextBoolean());
            copy.isPresent();
            copy = planner.addCopy(2, random.nextBoolean())) {
          launch(copy.get());
        }
        Event next = events.remove();
        now = next.second();
        next.action().run();
      }
      return this;
    }

    private void launch(Copy copy) {
      copies.add(copy);
      assertThat(copies).hasSizeLessThanOrEqualTo(capacity);
      if (copy.trial().isPresent()) {
        begun.add(copy.trial().get());
        inject(copy, copy.trial().get());
        return;
      }
      after(
          5,
          () -> {
            if (begun.isEmpty()) {
              planner.setCapacity(capacity);
            }
            ask(copy);
          });
    }

    private void ask(Copy copy) {
      boolean wasFresh = copy.isFresh();
      Optional<Job> job = planner.next(copy);
      job.ifPresent(begun::add);
      if (copy.state() == Copy.State.ENDING) {
        after(2, () -> remove(copy));
      } else if (job.isEmpty()) {
        after(5, () -> ask(copy));
      } else if (job.get() instanceof Job.OfCell trial) {
        assertThat(wasFresh || trial.kind() == Kind.SHARED).as("%s is fresh", trial).isTrue();
        assertThat(copy.hasHadCalls() || trial.startsItsCopy()).isFalse();
        inject(copy, trial);
      } else if (job.get() instanceof Job.OfCall trial) {
        assertThat(wasFresh || trial.patience() == Patience.FIRST_LOOK).isTrue();
        breakCall(copy, trial);
      } else if (job.get() instanceof Job.LearnCalls) {
        planner
            .calls()
            .learned(
                new CallMap(
                    calls.keySet().stream().flatMap(MadeUp::callsTo).toList(),
                    Set.of(),
                    List.of(),
                    Optional.empty()));
        after(3, () -> end(copy, job.get(), List.of(result(Outcome.RECOVERED, 0))));
      } else if (answersControls || !(job.get() instanceof Job.OneRun)) {
        control(copy, job.get());
      } else {
        after(100_000, () -> {});
      }
    }

    private void remove(Copy copy) {
      copies.remove(copy);
      planner.removed(copy);
    }

    private void control(Copy copy, Job job) {
      long began = now;
      after(
          job instanceof Job.Control ? WATCH : 1,
          () -> {
            hasStoppedAll |= job instanceof Job.StopAll;
            lastControlRunBegan =
                job instanceof Job.StopAll
                    ? lastControlRunBegan
                    : Math.max(lastControlRunBegan, began);
            planner.observed(copy, new Observation(0, 0, 0, Optional.empty(), "", List.of()));
            end(copy, job, List.of(result(Outcome.RECOVERED, 0)));
          });
    }

    private void inject(Copy copy, Job.OfCell trial) {
      Cell cell = trials.cell(trial.number());
      Effect effect = effects.apply(cell);
      int fault = cell.fault() == ServiceFault.OUTAGE ? 60 : 1;
      int patience =
          SLACK
              + switch (trial.kind().patience()) {
                case FIRST_LOOK, BRIEF -> 0;
                case LIMIT -> LIMIT;
                case FULL -> 2 * LIMIT;
              };
      boolean isQuiet = trial.kind() == Kind.UNDISTURBED;
      int seconds = effect == Effect.TRIPS_TESTS && isQuiet ? 1 : effect.seconds;
      if (seconds > SUSPICION) {
        after(fault + SUSPICION - 4, () -> planner.suspect(copy, List.of("It fails.")));
      }
      if (seconds <= patience) {
        Outcome outcome = effect == Effect.LOSES ? Outcome.LOST : Outcome.RECOVERED;
        after(fault + seconds + WATCH, () -> end(copy, trial, List.of(result(outcome, seconds))));
        return;
      }
      boolean isUnclear =
          trial.kind() == Kind.SHARED
              || effect == Effect.TRIPS_TESTS
              || (effect == Effect.DAMAGES && !isQuiet);
      after(
          fault + patience,
          () ->
              after(
                  trial.kind() == Kind.SHARED
                      ? 0
                      : planner.cells().knownStuck(trial).isPresent() ? WATCH : fault + 100,
                  () -> {
                    if (!isUnclear && effect != Effect.DAMAGES) {
                      planner.cells().foundStuck(trial, "s0");
                    }
                    end(
                        copy,
                        trial,
                        List.of(result(isUnclear ? Outcome.UNCLEAR : Outcome.BROKEN, patience)));
                  }));
    }

    private static Stream<CallMap.Entry> callsTo(String service) {
      return Stream.of(1, 2, 3)
          .map(
              i ->
                  new CallMap.Entry(
                      new Call(Optional.empty(), "web", service, "SET", i), i, 3, true));
    }

    private void breakCall(Copy copy, Job.OfCall trial) {
      String service = trial.step().call().dependency();
      boolean isLost =
          calls.get(service) == CallEffect.LOSES
              || (calls.get(service) != CallEffect.HONEST && trial.patience() != Patience.FULL);
      Diagnosis loss =
          new Diagnosis(service, service, List.of(), Diagnosis.Symptom.CONFIRMS_A_LOST_WRITE);
      RecoveryResult result =
          RecoveryResult.of(isLost ? Outcome.LOST : Outcome.RECOVERED, "")
              .with(
                  new RecoveryResult.Details(
                      "",
                      isLost ? List.of(loss) : List.of(),
                      "",
                      List.of(),
                      List.of(),
                      List.of(),
                      List.of(),
                      2,
                      List.of(),
                      false));
      after(trial.patience() == Patience.FULL ? LIMIT : 2, () -> end(copy, trial, List.of(result)));
    }

    @Override
    public void failed(Report trial) {
      failedCalls.add(trial.result().details().diagnoses().get(0).title());
    }

    private static RecoveryResult result(Outcome outcome, int seconds) {
      RecoveryResult plain = RecoveryResult.of(outcome, "");
      int items = outcome == Outcome.LOST ? 9 : 0;
      return new RecoveryResult(
          outcome, seconds * 1000L, "", "", false, 5, 0, items, items, plain.details());
    }

    private void end(Copy copy, Job job, List<RecoveryResult> results) {
      endedAt.put(job, now);
      boolean comesTooLate =
          job.steps().get(0) instanceof WalkStep.InterruptStart start
              && start.call() > CALLS_AT_START;
      planner.learn(copy, new Report(job, results, !comesTooLate, Optional.empty()));
      ask(copy);
    }

    @Override
    public void settled(Cell cell, RecoveryResult result, Report trial) {
      assertThat(outcomes.put(cell, result.outcome())).as("settled once").isNull();
      if (result.outcome().isFailure()) {
        assertThat(hasStoppedAll).as("the tests can fail").isTrue();
        assertThat(trial.job())
            .isInstanceOfSatisfying(
                Job.OfCell.class, job -> assertThat(job.kind()).isIn(Kind.ALONE, Kind.UNDISTURBED));
        if (capacity > 1) {
          assertThat(lastControlRunBegan).isGreaterThanOrEqualTo(endedAt.get(trial.job()));
        }
      }
    }

    long count(Kind kind) {
      return begun.stream()
          .filter(job -> job instanceof Job.OfCell trial && trial.kind() == kind)
          .count();
    }
  }

  @Test
  void the_number_of_copies_changes_no_outcome() {
    for (int seed = 0; seed < 60; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      RecoveryTrials trials = table(1 + random.nextInt(4));
      Map<Cell, Effect> effects = new HashMap<>();
      Map<Cell, Outcome> expected = new HashMap<>();
      for (Cell cell : trials.cells()) {
        Effect effect =
            Effect.values()[random.nextInt(3) > 0 ? 0 : random.nextInt(Effect.values().length)];
        effects.put(cell, effect);
        expected.put(cell, effect.expected);
      }
      Map<String, CallEffect> calls = new TreeMap<>();
      for (int i = random.nextInt(4); i > 0; i--) {
        calls.put("d" + i, CallEffect.values()[random.nextInt(CallEffect.values().length)]);
      }
      for (int copies : List.of(1, 2, 3, 6, 8)) {
        MadeUp place = new MadeUp(trials, effects::get, calls, copies, seed).run();

        assertThat(place.planner.calls().rows())
            .hasSize(3 * calls.size())
            .allSatisfy(
                row ->
                    assertThat(row.attempts())
                        .extracting(CallRow.Attempt::state)
                        .containsOnly(calls.get(row.dependency()).expected));
        assertThat(place.failedCalls)
            .containsExactlyInAnyOrderElementsOf(
                calls.keySet().stream()
                    .filter(each -> calls.get(each) == CallEffect.LOSES)
                    .toList());
        assertThat(place.outcomes).as("seed %s, %s copies", seed, copies).isEqualTo(expected);
        assertThat(place.planner.isOver()).isTrue();
        assertThat(place.hasStoppedAll).isTrue();
        assertThat(place.planner.suspicions()).isEmpty();
      }
    }
  }

  private static RecoveryTrials withFirstStarts(RecoveryTrials table) {
    List<Cell> cells = new ArrayList<>(table.cells());
    for (int call : List.of(3_000, 300, 100, 20, 2)) {
      table
          .services()
          .forEach(
              each -> cells.add(1, new Cell(each, ServiceFault.FIRST_START, OptionalInt.of(call))));
    }
    return new RecoveryTrials(table.services(), cells, List.of());
  }

  @Test
  void first_starts_get_new_copies_until_one_fails_or_its_call_does_not_come() {
    Function<Cell, Effect> effects =
        cell ->
            cell.service().name().equals("s0") && cell.call().equals(OptionalInt.of(20))
                ? Effect.STUCK
                : Effect.NONE;
    for (int seed = 0; seed < 20; seed++) {
      for (int copies : List.of(1, 2, 3, 8)) {
        RecoveryTrials trials = withFirstStarts(table(2));
        MadeUp place = new MadeUp(trials, effects, copies, seed).run();

        assertThat(place.planner.isOver()).as("seed %s, %s copies", seed, copies).isTrue();
        assertThat(place.outcomes.keySet())
            .containsAll(trials.ofRunningStack())
            .extracting(Cell::name)
            .contains("s0, first start at call 20", "s1, first start at call 100")
            .doesNotContain("s0, first start at call 3000", "s1, first start at call 3000");
        place.outcomes.forEach(
            (cell, outcome) -> assertThat(outcome).isEqualTo(effects.apply(cell).expected));
        assertThat(place.count(Kind.RESTARTS)).as("repeats of the failure").isOne();
      }
    }
  }

  private static Effect stuckAfterFirstService(Cell cell) {
    return cell.service().name().equals("s0") ? Effect.STUCK : Effect.NONE;
  }

  @Test
  void cells_that_fail_alike_wait_side_by_side_and_share_one_diagnosis() {
    MadeUp place = new MadeUp(table(2), TablePlannerTests::stuckAfterFirstService, 8, 1).run();

    assertThat(place.count(Kind.RESTARTS)).isEqualTo(1);
    assertThat(place.now).as("made-up seconds").isLessThan(600);
  }

  @Test
  void no_failure_counts_until_the_copy_without_faults_has_passed_after_it() {
    MadeUp place = new MadeUp(table(2), TablePlannerTests::stuckAfterFirstService, 8, 1);
    place.answersControls = false;

    assertThat(place.run().outcomes.values()).hasSize(4).containsOnly(Outcome.RECOVERED);
    assertThat(place.planner.suspicions()).hasSize(4);
  }

  @Test
  void a_failure_that_a_second_copy_does_not_show_is_unclear() {
    for (int copies : List.of(1, 2, 8)) {
      for (Effect once : List.of(Effect.STUCK, Effect.LOSES)) {
        RecoveryTrials trials = table(1);
        List<Effect> left = new ArrayList<>(List.of(once));
        MadeUp place =
            new MadeUp(trials, cell -> left.isEmpty() ? Effect.NONE : left.remove(0), copies, 1);

        assertThat(place.run().outcomes.values())
            .containsExactlyInAnyOrder(
                Outcome.UNCLEAR, Outcome.RECOVERED, Outcome.RECOVERED, Outcome.RECOVERED);
      }
    }
  }

  @Test
  void later_rounds_leave_out_failed_cells_and_an_unclear_cell_is_repeated_undisturbed() {
    RecoveryTrials trials = table(1);
    TablePlanner planner =
        new TablePlanner(trials, trials.cells(), Duration.ZERO, new TablePlanner.Listener() {});
    List<Integer> numbers = new ArrayList<>();

    while (numbers.size() < 9) {
      Job.OfCell job = planner.nextTrial();
      numbers.add(job.number());
      Outcome outcome =
          Map.of(0, Outcome.BROKEN, 1, Outcome.UNCLEAR, 10, Outcome.UNCLEAR)
              .getOrDefault(job.number(), Outcome.RECOVERED);
      planner.learn(Report.of(job, RecoveryResult.of(outcome, "")));
    }

    assertThat(numbers).containsExactly(0, 1, 5, 2, 3, 9, 10, 6, 11);
  }
}
