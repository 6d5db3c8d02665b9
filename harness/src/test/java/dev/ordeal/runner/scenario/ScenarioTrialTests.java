package dev.ordeal.runner.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.environments.simulated.jvm.InterleavingKind;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.paxos.PaxosTarget;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import dev.ordeal.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Java programs, which this JVM cannot simulate, so that others get the text of a trial. */
@Tag("search")
class ScenarioTrialTests {
  private final TrialPlan plan =
      Trial.named("program")
          .target(new PaxosTarget().with(Map.of("simulate", "program")))
          .on(new SimEnvironment(InterleavingKind.PRIORITIES))
          .nodes(3)
          .nemesis("none")
          .timeLimit(Duration.ofSeconds(3))
          .rate(20)
          .seed(1)
          .plan();

  @BeforeAll
  static void requireJdk() {
    Needs.jdk25(SimulatorJvm::find);
  }

  @Tag("nightly")
  @Test
  void a_trial_and_its_scenario_have_the_same_course_in_another_jvm() throws Exception {
    try (TrialSimulator simulator = new TrialSimulator()) {
      SimulatedTrial drawn = simulator.run(plan);
      Scenario scenario = Scenario.of(plan, drawn.history(), Optional.empty());
      SimulatedTrial scripted = ScenarioTrial.run(scenario, simulator);
      SimulatedTrial otherTurns = simulator.run(plan.with(new SimEnvironment()));

      assertThat(drawn.verdict().status()).isEqualTo(Verdict.Status.VALID);
      assertThat(drawn.history().events()).hasSizeGreaterThan(50);
      assertThat(drawn.footprint().cardinality()).isPositive();
      assertThat(scripted.history()).isEqualTo(drawn.history());
      assertThat(scripted.trace()).isEqualTo(drawn.trace()).isNotEqualTo(otherTurns.trace());
    }
  }

  /** Nobody has registered it, and its nodes end as soon as they are started. */
  public static final class Ending implements Target {
    @Override
    public String name() {
      return "ending";
    }

    @Override
    public String description() {
      return "has no main class";
    }

    @Override
    public Set<String> functions() {
      return Set.of("read", "write", "cas");
    }

    @Override
    public Set<NodeView.World> worlds() {
      return Set.of(NodeView.World.LOCAL);
    }

    @Override
    public List<Port> ports() {
      return List.of();
    }

    @Override
    public Launch launch(NodeView view) {
      return Launch.of(List.of("java", "-cp", view.configDirectory(), "org.example.Missing"));
    }

    @Override
    public CompletionStage<Boolean> ready(ClientView view) {
      return CompletableFuture.completedFuture(false);
    }

    @Override
    public Client client(int process, ClientView view) {
      throw new UnsupportedOperationException();
    }
  }

  @Test
  void a_trial_that_gives_up_there_says_why() {
    try (TrialSimulator simulator = new TrialSimulator()) {
      assertThatThrownBy(() -> simulator.run(plan.with(new Ending())))
          .isInstanceOfSatisfying(
              TrialException.class,
              e ->
                  assertThat(e.kind())
                      .as(e.getMessage())
                      .isEqualTo(TrialException.Kind.NEVER_READY));
    }
  }
}
