package dev.ordeal.harness;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.Environment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.Leftover;
import dev.ordeal.environments.local.LocalEnvironment;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.paxos.PaxosTarget;
import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.JsonlHistory;
import dev.ordeal.nemesis.Capability;
import dev.ordeal.report.Availability;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class TrialTests {
  @TempDir private Path store;

  private TrialPlan plan(Environment environment, String faults, int seconds) {
    return Trial.named("test")
        .target(new PaxosTarget())
        .on(environment)
        .name("trial")
        .nemesis(faults)
        .interval(Duration.ofSeconds(1))
        .timeLimit(Duration.ofSeconds(seconds))
        .seed(11)
        .store(store)
        .plan();
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "local nodes need Linux's loopback block")
  @Tag("processes")
  void five_real_nodes_under_every_fault_stay_linearizable() throws Exception {
    // The kill comes last, since a restart on a busy machine can take the rest of the time.
    String faults = "partition@1s+1s,pause@3s+1s,kill@5s+1s";
    TrialResult result = Trial.run(plan(new LocalEnvironment(), faults, 15), TrialListener.NONE);

    assertThat(result.verdict().status())
        .as(result.verdict().reason())
        .isEqualTo(Verdict.Status.VALID);
    Path run = result.run().path();
    assertThat(run.resolve("trial.json"))
        .content(UTF_8)
        .contains("\"seed\" : 11", "./ordeal test --on local");
    assertThat(run.resolve("verdict.json")).content(UTF_8).contains("\"verdict\"", "\"valid\"");
    assertThat(run.resolve("report.html")).content(UTF_8).startsWith("<!DOCTYPE html>");
    assertThat(run.resolve("harness.log")).exists();
    assertThat(run.resolve("moments.jsonl"))
        .content(UTF_8)
        .startsWith("{\"begunAt\":\"20")
        .containsPattern("\"leaders\":\\{\"p\\d\":\"n\\d");
    for (String node : List.of("n1", "n2", "n3", "n4", "n5")) {
      assertThat(run.resolve("nodes").resolve(node)).isNotEmptyDirectory();
    }
    assertThat(JsonlHistory.read(run.resolve("history.jsonl"))).isEqualTo(result.history());
    assertThat(store.resolve("latest").toRealPath()).isEqualTo(run.toRealPath());

    List<Event> events = result.history().events();
    assertThat(Availability.of(result.history()).faults())
        .allSatisfy(fault -> assertThat(fault.fault().healed()).isTrue())
        .extracting(fault -> fault.fault().fault())
        .containsExactly("partition", "pause", "kill");
    Event last = events.get(events.size() - 1);
    assertThat(last.operation().f()).isEqualTo("read");
    assertThat(events)
        .filteredOn(event -> event.isNemesis() && event.type() == EventType.INFO)
        .allSatisfy(event ->
            assertThat((Map<?, ?>) event.operation().value()).extracting("evidence").isNotNull());
    assertThat(new LocalEnvironment().leftovers()).isEmpty();
  }

  /** The history does not show it: the other two go on, and clients of n2 are merely refused. */
  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "local nodes need Linux's loopback block")
  @Tag("processes")
  void a_node_that_somebody_else_killed_is_told_wherever_the_verdict_is() throws Exception {
    List<ProcessHandle> killed = new ArrayList<>();
    TrialListener killer =
        new TrialListener() {
          @Override
          public void progress(Progress progress) {
            if (killed.isEmpty() && progress.elapsedNanos() > 0) {
              ProcessHandle.current()
                  .children()
                  .filter(child -> child.info().commandLine().orElse("").contains("n2"))
                  .forEach(child -> {
                    killed.add(child);
                    child.destroyForcibly();
                  });
            }
          }
        };
    TrialResult result =
        Trial.run(plan(new LocalEnvironment(), "none", 3).change().nodes(3).plan(), killer);

    assertThat(killed).hasSize(1);
    assertThat(result.verdict().status()).isEqualTo(Verdict.Status.UNKNOWN);
    assertThat(result.verdict().reason()).startsWith("The cluster did not recover");
    assertThat(result.remarks().get(0)).startsWith("n2 exited by itself with exit code 137");
    assertThat(result.remarks().get(1)).isEqualTo("not running after the last heal: n2");
    assertThat(result.run().path().resolve("report.html"))
        .content(UTF_8)
        .contains("<p class=\"problem\">Note: n2 exited by itself with exit code 137");
  }

  @Test
  void a_fault_that_the_environment_cannot_inject_is_refused_by_name_before_anything_is_made() {
    Environment powerless = new Powerless(Set.of(Capability.KILL));

    assertThatThrownBy(
            () -> Trial.run(plan(powerless, "kill,partition:ring", 5), TrialListener.NONE))
        .isInstanceOf(TrialException.class)
        .hasMessage(
            "the fault 'partition' needs 'partition', which the environment 'powerless' cannot do");
    assertThatThrownBy(
            () -> Trial.run(plan(new SimEnvironment(), "shutdown", 5), TrialListener.NONE))
        .hasMessage("the fault 'shutdown' needs 'shutdown', which the environment 'sim' cannot do");
    assertThat(store).isEmptyDirectory();
  }

  @Test
  void a_refused_disk_fault_names_the_variants_that_are_possible() {
    Trial trial = Trial.named("disk").target(new SingleServer()).on(new SimEnvironment());

    assertThat(Trial.refusal(trial.nemesis("disk").plan()))
        .contains(
            "the fault 'disk' would also damage files, which few programs survive; choose from"
                + " disk:slow, disk:full, disk:eio, disk:flip");
    assertThat(Trial.refusal(trial.on(new LocalEnvironment()).nemesis("clock").plan()))
        .contains(
            "the fault 'clock' needs 'clock', which the environment 'local' cannot do; choose from"
                + " clock:wall");
  }

  @Test
  void a_target_that_does_not_replicate_gets_one_node_and_no_more() {
    Trial trial = Trial.named("single").target(new SingleServer()).on(new SimEnvironment());

    assertThat(trial.plan().nodes()).isEqualTo(1);
    assertThat(Trial.refusal(trial.plan())).isEmpty();
    assertThat(Trial.refusal(trial.nodes(3).plan()))
        .contains(
            "target single does not replicate, so 3 nodes would be 3 separate systems: use"
                + " --nodes 1");
  }

  @Test
  void an_environment_that_is_not_there_is_said_in_its_own_words() {
    assertThatThrownBy(
            () -> Trial.run(plan(new Powerless(Set.of()), "none", 5), TrialListener.NONE))
        .isInstanceOf(TrialException.class)
        .hasMessage("there is no power here")
        .extracting(e -> ((TrialException) e).kind())
        .isEqualTo(TrialException.Kind.FAILED);
    assertThat(store).isEmptyDirectory();
  }

  @Test
  void a_store_that_cannot_be_written_is_one_line() throws Exception {
    Path file = Files.writeString(store.resolve("file"), "no directory");
    TrialPlan plan = plan(new LocalEnvironment(), "none", 5);
    TrialPlan unwritable = plan.change().store(file.resolve("runs")).plan();

    assertThatThrownBy(() -> Trial.run(unwritable, TrialListener.NONE))
        .isInstanceOf(TrialException.class)
        .hasMessageContaining("file")
        .hasMessageNotContaining("\n");
  }

  /** An environment in which nothing can be launched. */
  private record Powerless(Set<Capability> capabilities) implements Environment {
    @Override
    public String name() {
      return "powerless";
    }

    @Override
    public void check(Target target) throws EnvironmentException {
      throw new EnvironmentException("there is no power here");
    }

    @Override
    public Deployment launch(Target target, ClusterPlan plan) {
      throw new UnsupportedOperationException("nothing is launched without a check");
    }

    @Override
    public List<Leftover> leftovers() {
      return List.of();
    }
  }
}
