package dev.ordeal.runner;

import static dev.ordeal.harness.Environments.sim;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Budget;
import dev.ordeal.check.Checker;
import dev.ordeal.check.Linearizability;
import dev.ordeal.check.Verdict;
import dev.ordeal.harness.Await;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.target.paxos.PaxosTarget;
import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.History;
import dev.ordeal.history.HistoryWriter;
import dev.ordeal.history.Operation;
import dev.ordeal.model.CasRegister;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.workload.WorkloadPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EarlyCheckTests {
  private static final long SECOND = 1_000_000_000L;

  private final List<Event> written = new ArrayList<>();
  private final List<Verdict> found = new CopyOnWriteArrayList<>();

  private final HistoryWriter file =
      new HistoryWriter() {
        @Override
        public void append(Event event) {
          written.add(event);
        }

        @Override
        public void close() {
          throw new AssertionError("the file belongs to the trial");
        }
      };

  private void call(EarlyCheck check, long second, String f, String key, Object value)
      throws IOException {
    long index = written.size();
    Object asked = f.equals("read") ? null : value;
    check.append(
        new Event(
            index, second * SECOND, 1, EventType.INVOKE, new Operation(f, key, asked), "n1", null));
    check.append(
        new Event(
            index + 1,
            second * SECOND + 1,
            1,
            EventType.OK,
            new Operation(f, key, value),
            "n1",
            null));
  }

  @Test
  void finds_a_wrong_answer_while_the_trial_runs() throws Exception {
    try (EarlyCheck check =
        new EarlyCheck(file, new Linearizability(new CasRegister()), found::add)) {
      for (int i = 0; i < 20; i++) {
        call(check, i, "write", "a", i);
        call(check, i, "read", "b", null);
      }
      call(check, 20, "read", "a", 3);
      call(check, 100, "write", "c", 1); // Much later, so all is checked.

      Await.until("it is found", () -> !found.isEmpty());
    }

    assertThat(found).singleElement().extracting(Verdict::status).isEqualTo(Verdict.Status.INVALID);
    assertThat(found.get(0).reason()).startsWith("Stale read");
    assertThat(written).hasSize(2 * 42);
  }

  @Test
  void forgets_keys_that_are_over_and_ignores_what_is_read_from_them_later() throws Exception {
    try (EarlyCheck check =
        new EarlyCheck(file, new Linearizability(new CasRegister()), found::add)) {
      for (int i = 0; i < 500; i++) {
        call(check, i, "write", "k" + i, 1);
      }
      Await.until("old keys are forgotten", () -> check.keysInUse() < 40);
      for (int i = 0; i < 400; i++) {
        call(check, 500 + i, "read", "k" + i, 1);
      }
      call(check, 2_000, "write", "last", 1);
      Await.until("all are forgotten", () -> check.keysInUse() == 1);
    }

    assertThat(found).isEmpty();
  }

  @Test
  void leaves_a_key_to_the_end_if_there_is_no_room_for_it() throws Exception {
    try (EarlyCheck check =
        new EarlyCheck(file, new Linearizability(new CasRegister()), found::add, 40)) {
      for (int i = 0; i < 100; i++) {
        call(check, i, "write", "a", i);
      }
      assertThat(check.keysInUse()).isZero();
      call(check, 100, "write", "b", 1);
      call(check, 101, "read", "b", 2);
      call(check, 200, "write", "c", 1); // Much later, so all is checked.

      Await.until("the wrong answer is found", () -> !found.isEmpty());
    }

    assertThat(written).hasSize(2 * 103);
  }

  /** A trial must not end because its history is not complete yet. */
  @ParameterizedTest
  @ValueSource(strings = {"register", "append", "bank", "lock", "counter", "monotonic"})
  void no_beginning_of_a_valid_history_is_invalid(String name, @TempDir Path store)
      throws Exception {
    WorkloadPlan workload = Registry.load().workload(name);
    History whole =
        Trial.run(
                Trial.named(name)
                    .target(new PaxosTarget())
                    .on(sim())
                    .workload(workload)
                    .timeLimit(Duration.ofSeconds(4))
                    .seed(5)
                    .store(store)
                    .plan(),
                TrialListener.NONE)
            .history();
    Checker checker = workload.draw(5).checker();
    SplittableRandom random = new SplittableRandom(1);

    assertThat(checker.judgesBeginnings()).isTrue();
    for (int i = 0; i < 40; i++) {
      List<Event> beginning = whole.events().subList(0, random.nextInt(1, whole.events().size()));
      assertThat(checker.check(new History(beginning), new Budget(Duration.ofSeconds(20))).status())
          .as("%d events", beginning.size())
          .isNotEqualTo(Verdict.Status.INVALID);
    }
  }
}
