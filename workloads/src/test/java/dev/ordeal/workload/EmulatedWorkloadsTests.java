package dev.ordeal.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Budget;
import dev.ordeal.check.Verdict;
import dev.ordeal.history.Event;
import dev.ordeal.history.History;
import dev.ordeal.history.Operation;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The workloads that any store with compare-and-set can run, on a store in memory. */
class EmulatedWorkloadsTests {
  private static final double UNKNOWN = 0.05;
  private static final double FORGOTTEN = 0.05;

  static Stream<WorkloadPlan> workloads() {
    return Stream.of(
        new SetWorkload(),
        new AppendWorkload(),
        new CounterWorkload(),
        new QueueWorkload(),
        new LockWorkload(),
        new BankWorkload(),
        new UniqueIdsWorkload());
  }

  /** First one generator and then the other; both see all events, as in a trial. */
  private record WithFinalPhase(Generator main, Generator last) implements Generator {
    @Override
    public Step next(Context context) {
      Step step = main.next(context);
      if (step instanceof Step.Emit emit) {
        return emit.withRest(new WithFinalPhase(emit.rest(), last));
      }
      if (step instanceof Step.Later later) {
        return later.withRest(new WithFinalPhase(later.rest(), last));
      }
      return context.isAllFree()
          ? last.next(context)
          : new Step.Later(Step.Later.WHEN_SOMETHING_COMPLETES, this);
    }

    @Override
    public Generator update(Context context, Event event) {
      return new WithFinalPhase(main.update(context, event), last.update(context, event));
    }
  }

  /**
   * Executes operations one after another.
   *
   * @param emulation what they do
   * @param values the value of each key
   * @param unknown the share of operations without an answer, half of which take effect
   * @param forgotten the share of confirmed changes that it forgets
   */
  private record Store(
      Emulation emulation, Map<String, Object> values, double unknown, double forgotten) {
    Completion execute(Event invocation, SplittableRandom random) {
      Operation operation = invocation.operation();
      Emulation.Change change;
      try {
        change = emulation.apply(values.get(operation.key()), operation);
      } catch (RefusedException e) {
        return Completion.fail(operation.value(), e.getMessage());
      }
      boolean silent = random.nextDouble() < unknown;
      boolean lost = silent ? random.nextBoolean() : random.nextDouble() < forgotten;
      if (change.next() != null && !lost) {
        values.put(operation.key(), change.next());
      } else if (change.next() instanceof Map<?, ?> balances && !silent) {
        // Forgetting a whole transfer keeps the total, so forget a part of it.
        Map<Object, Object> wrong = new TreeMap<>(balances);
        wrong.replaceAll((account, balance) -> (Long) balance + 1);
        values.put(operation.key(), wrong);
      }
      return silent
          ? Completion.info(operation.value(), "timed out")
          : Completion.ok(change.result());
    }
  }

  private static Verdict.Status verdict(
      WorkloadPlan plan, long seed, double unknown, double forgotten) {
    Workload workload = plan.draw(seed);
    Store store =
        new Store(workload.emulation().orElseThrow(), new HashMap<>(), unknown, forgotten);
    Generator generator =
        new WithFinalPhase(
            Generators.limit(2_000, Generators.stagger(1_000, seed, workload.generator())),
            workload.finalGenerator());
    List<Event> events = Play.run(6, seed, generator, 99_999, store::execute);
    return workload
        .checker()
        .check(new History(events), new Budget(Duration.ofMinutes(1)))
        .status();
  }

  @ParameterizedTest
  @MethodSource("workloads")
  void a_correct_store_is_valid(WorkloadPlan plan) {
    for (long seed = 1; seed <= 5; seed++) {
      assertThat(verdict(plan, seed, 0, 0)).as("seed %s", seed).isEqualTo(Verdict.Status.VALID);
    }
  }

  @ParameterizedTest
  @MethodSource("workloads")
  void operations_without_an_answer_never_make_a_correct_store_invalid(WorkloadPlan plan) {
    for (long seed = 1; seed <= 5; seed++) {
      assertThat(verdict(plan, seed, UNKNOWN, 0))
          .as("seed %s", seed)
          .isNotEqualTo(Verdict.Status.INVALID);
    }
  }

  @ParameterizedTest
  @MethodSource("workloads")
  void a_store_that_forgets_what_it_confirmed_is_invalid(WorkloadPlan plan) {
    // With a few seeds in a hundred, a lock stays taken for good before anything is forgotten.
    for (long seed = 6; seed <= 10; seed++) {
      assertThat(verdict(plan, seed, UNKNOWN, FORGOTTEN))
          .as("seed %s", seed)
          .isEqualTo(Verdict.Status.INVALID);
    }
  }
}
