package dev.ordeal.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Target;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class KeepingClassesTests {
  /** The course of its trials depends on static fields, in nodes and in clients. */
  public static final class Counting implements Target {
    private static long count;

    /** Runs a node. */
    public static void main(String[] arguments) throws InterruptedException {
      while (true) {
        Thread.sleep(++count);
      }
    }

    @Override
    public String name() {
      return "counting";
    }

    @Override
    public String description() {
      return "reads how often it has read";
    }

    @Override
    public List<Port> ports() {
      return List.of();
    }

    @Override
    public Launch launch(NodeView view) {
      String classes = System.getProperty("java.class.path");
      return Launch.of(List.of("java", "-cp", classes, Counting.class.getName()));
    }

    @Override
    public CompletionStage<Boolean> ready(ClientView view) {
      return CompletableFuture.completedFuture(true);
    }

    @Override
    public Client client(int process, ClientView view) {
      return new Client() {
        @Override
        public CompletionStage<Completion> invoke(Operation operation) {
          Object value = operation.f().equals("read") ? Long.valueOf(++count) : operation.value();
          return CompletableFuture.completedFuture(Completion.ok(value));
        }

        @Override
        public void close() {}
      };
    }
  }

  @Test
  @Tag("commands")
  void trials_with_kept_classes_take_the_course_of_one_with_new_classes() throws Exception {
    NoisyTarget.requireJdk();
    TrialPlan plan =
        Trial.named("counting")
            .target(new Counting())
            .on(new SimEnvironment())
            .nodes(3)
            .nemesis("kill")
            .interval(Duration.ofSeconds(1))
            .timeLimit(Duration.ofSeconds(5))
            .rate(10)
            .seed(1)
            .plan();

    try (TrialSimulator simulator = new TrialSimulator()) {
      SimulatedTrial expected = simulator.run(plan);
      assertThat(expected.history().events())
          .extracting(event -> event.operation().value())
          .contains(1L);
      for (int i = 0; i < 2; i++) {
        SimulatedTrial kept = simulator.keepingClasses().run(plan);

        assertThat(kept.trace()).isEqualTo(expected.trace());
        assertThat(kept.history().events()).isEqualTo(expected.history().events());
      }
    }
  }
}
