package dev.ordeal.runner.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.paxos.PaxosTarget;
import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.report.Availability;
import dev.ordeal.report.FaultAvailability;
import dev.ordeal.report.FaultWindow;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.TrialLifecycle;
import dev.ordeal.runner.TrialScript;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.walk.EventKind;
import dev.ordeal.simulator.event.ProgramEvent;
import dev.ordeal.testing.Rounds;
import dev.ordeal.workload.WorkloadPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Walks of the built-in store, and their steps as a scenario. */
class WalkTests {
  private static final Registry REGISTRY = Registry.load();
  private static final String EVERY_FAULT =
      "walk:10,kill,power,partition,pause,disk:slow,delay,disk:full,disk:eio";

  private static Trial walk(long seed) {
    return Trial.named("walk")
        .target(new PaxosTarget())
        .on(new SimEnvironment())
        .nodes(seed % 2 == 0 ? 5 : 3)
        .nemesis(EVERY_FAULT)
        .timeLimit(Duration.ofHours(1))
        .seed(seed);
  }

  private static Scenario read(String text) throws ScenarioException {
    return ScenarioReader.read(text, REGISTRY, new SimEnvironment());
  }

  static Stream<String> workloads() {
    return REGISTRY.workloads().stream()
        .map(workload -> walk(1).workload(workload).plan())
        .filter(plan -> TrialLifecycle.refusal(plan, TrialScript.of(plan)).isEmpty())
        .map(plan -> plan.workload().name());
  }

  @ParameterizedTest
  @MethodSource("workloads")
  @Tag("search")
  void a_correct_store_passes_with_every_workload(String workload) throws Exception {
    int seeds = Rounds.of(1, 50);
    List<Long> unknown = new ArrayList<>();
    for (long seed = 1; seed <= seeds; seed++) {
      SimulatedTrial run =
          SimulatedTrial.of(walk(seed).workload(REGISTRY.workload(workload)).plan());

      boolean mayBeUnknown = hasDequeueThatWaitedForADisk(run);
      assertThat(run.verdict().status())
          .as("seed %d: %s", seed, run.verdict().reason())
          .isIn(Verdict.Status.VALID, mayBeUnknown ? Verdict.Status.UNKNOWN : Verdict.Status.VALID);
      if (run.verdict().status() == Verdict.Status.UNKNOWN) {
        unknown.add(seed);
        assertThat(run.verdict().reason())
            .as("seed %d", seed)
            .contains("never dequeued, but", "with an unknown result may have taken");
      }
      assertThat(Availability.of(run.history()).faults())
          .as("seed %d", seed)
          .map(FaultAvailability::fault)
          .allMatch(FaultWindow::healed)
          // A node may not touch its disk while the fault lasts.
          .filteredOn(each -> !(each.fault().equals("disk") && each.installing().unobserved()))
          .hasSizeGreaterThan(5)
          .allMatch(each -> each.installing().installed());
    }
    // A walk sends a dequeue only to a node that is almost certain to answer.
    assertThat(unknown).as("seeds without a verdict").hasSizeLessThanOrEqualTo(seeds / 5);
  }

  /** Such a dequeue may have taken an element, which no checker can tell from a lost one. */
  private static boolean hasDequeueThatWaitedForADisk(SimulatedTrial run) {
    List<FaultWindow> disks =
        Availability.of(run.history()).faults().stream()
            .map(FaultAvailability::fault)
            .filter(each -> each.fault().equals("disk"))
            .toList();
    return run.history().calls().stream()
        .filter(call -> call.indeterminate() && call.operation().f().equals("dequeue"))
        .anyMatch(call ->
            disks.stream()
                .anyMatch(disk ->
                    disk.beginNanos() <= call.returnTime()
                        && call.callTime() <= disk.healedNanos()));
  }

  @Test
  @Tag("search")
  void its_steps_as_text_give_the_same_history() throws Exception {
    for (long seed = 1; seed <= Rounds.of(10, 200); seed++) {
      TrialPlan plan = walk(seed).plan();
      SimulatedTrial walked = SimulatedTrial.of(plan);

      Scenario again =
          read(
              ScenarioText.of(Scenario.ofWalk(plan, walked.course(), Optional.empty()), List.of()));

      assertThat(SimulatedTrial.of(again.plan(), again.script()).history().events())
          .as("seed %d", seed)
          .isEqualTo(walked.history().events());
    }
  }

  @Test
  void a_node_that_returns_is_asked_for_every_write_that_it_missed() throws Exception {
    Scenario scenario =
        read(
            "target paxos\nnodes 3\nworkload register keys=1 ops-per-key=1\nkill n3\n"
                + "write n1\n".repeat(8)
                + "back n3\nread n3\nkill n2");
    SimulatedTrial run = SimulatedTrial.of(scenario.plan(), scenario.script());
    long end = run.course().steps().get(scenario.length() - 1).atNanos();
    List<Event> answers =
        run.history().events().stream()
            .filter(event -> event.type() == EventType.OK && event.time() <= end)
            .toList();

    assertThat(keys(answers, event -> isRead(event) && "n3".equals(event.node())))
        .hasSizeGreaterThan(8)
        .containsAll(keys(answers, event -> !isRead(event)));
  }

  @Test
  void a_node_that_is_only_behind_at_the_end_has_lost_nothing() throws Exception {
    Scenario scenario =
        read(
            """
            target paxos reads="local"
            nodes 3
            workload register keys=1 ops-per-key=1
            kill n3
            write n2
            write n2
            """);

    Failure failure =
        Failure.of(SimulatedTrial.of(scenario.plan(), scenario.script())).orElseThrow();

    assertThat(failure.words()).startsWith("Stale read");
    assertThat(failure.isLoss()).isFalse();
  }

  @Test
  void ends_at_the_first_missed_write_unless_the_workload_allows_that() throws Exception {
    SimulatedTrial strict = withLocalReads(/* allowsStale= */ false);
    SimulatedTrial lenient = withLocalReads(/* allowsStale= */ true);

    assertThat(strict.verdict().status()).isEqualTo(Verdict.Status.INVALID);
    // Local reads miss a write even before the first step.
    assertThat(strict.course().steps()).hasSize(1);
    assertThat(lenient.course().steps()).hasSizeGreaterThan(30);
  }

  private static SimulatedTrial withLocalReads(boolean allowsStale) throws Exception {
    WorkloadPlan register = REGISTRY.workload("register");
    Map<String, Object> load = Map.of("keys", 1, "ops-per-key", 1, "stale", allowsStale);
    return SimulatedTrial.of(
        walk(1)
            .target(new PaxosTarget().with(Map.of("reads", "local")))
            .workload(register.with(register.settings().with(load)))
            .plan());
  }

  private static boolean isRead(Event event) {
    return event.operation().f().equals("read");
  }

  private static List<String> keys(List<Event> events, Predicate<Event> which) {
    return events.stream().filter(which).map(event -> event.operation().key()).distinct().toList();
  }

  @Test
  void a_failure_shrinks_to_a_few_steps_that_still_show_it() throws Exception {
    for (long seed = 1; seed <= 50; seed++) {
      TrialPlan plan = walk(seed).target(new PaxosTarget().planted("M09")).plan();
      SimulatedTrial run = SimulatedTrial.of(plan);
      if (Failure.of(run).isPresent() && run.course().steps().size() > 30) {
        try (TrialSimulator simulator = new TrialSimulator()) {
          RunOutcome outcome = RunOutcome.of(plan, run);
          List<Scenario> failing =
              Shrinker.run(
                      CandidateRunner.Failing.of(outcome.scenario(), outcome),
                      new Shrinker.Limits(Integer.MAX_VALUE, () -> false, 1),
                      simulator,
                      each -> {})
                  .failing();
          Scenario shortest = failing.get(failing.size() - 1);

          assertThat(shortest.steps()).hasSizeLessThan(8);
          assertThat(Failure.of(ScenarioTrial.run(shortest, simulator)).map(Failure::kind))
              .isEqualTo(Failure.of(run).map(Failure::kind));
        }
        return;
      }
    }
    throw new AssertionError("no walk found the planted bug");
  }

  @Test
  void a_long_walk_is_first_cut_to_its_last_rounds() throws Exception {
    Scenario whole =
        read(
            "target paxos reads=\"local\"\nnodes 3\nworkload register keys=1 ops-per-key=1\nworld serving=\"leader-writes\"\n"
                + "pause n1\nback n1\n".repeat(30)
                + "kill n3\nwrite n2\nwrite n2");
    RunOutcome failed =
        RunOutcome.of(
            whole.plan().change().nemesis("walk:long").plan(),
            SimulatedTrial.of(whole.plan(), whole.script()));

    try (TrialSimulator simulator = new TrialSimulator()) {
      Shrinker.Limits oneRun = new Shrinker.Limits(1, () -> false, 1);

      assertThat(
              Shrinker.shrink(failed, oneRun, simulator, simulator, any -> {})
                  .orElseThrow()
                  .scenario()
                  .steps())
          .isEqualTo(whole.steps().subList(56, 63));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "kill | line 3: expected nodes after 'kill', such as n1",
        "back n4 | line 3: unknown node 'n4' (available: n1 n2 n3)",
        "wait | line 3: expected a time in seconds such as 0.512s, found ''",
        "slow-disk n1 | line 3: expected a time in seconds such as 0.512s, found 'n1'",
        "after n1 fsyn: kill n1 | line 3: unknown event 'fsyn'; did you mean fsync?",
        "after n1 fsync: back n1 | line 3: expected a line such as 'after n2 fsync",
        "after n1 fsync #0: kill n1 | line 3: expected a line such as",
        "read n1;at 1s n1 write k 1 | line 3: this step cannot stand beside operations",
        "at 2s n1 read k;until 1s | line 3: 2s is after the end, 'until 1s'",
        "cut n1;at 1s begin 1 kill n2 | line 3: this step cannot stand beside faults"
      })
  void says_what_is_wrong_with_a_step(String lines, String problem) {
    assertThatThrownBy(() -> read("target paxos\nnodes 3\n" + lines.replace(';', '\n')))
        .isInstanceOf(ScenarioException.class)
        .hasMessageStartingWith(problem);
  }

  @Test
  void refuses_what_a_walk_cannot_do() throws Exception {
    Scenario trap = read("target paxos\nafter n1 fsync: kill n1");
    TrialPlan fewClients = walk(1).clients(2).plan();

    assertThat(TrialLifecycle.refusal(trap.plan(), trap.script()))
        .contains(
            "'after n1 fsync \"*\" #1: kill n1' needs a Java or Linux program in the simulation");
    assertThat(TrialLifecycle.refusal(fewClients, TrialScript.of(fewClients)))
        .contains("a walk needs a client at each node: use --clients 3");
    assertThatThrownBy(() -> walk(1).nemesis("walk,leave"))
        .hasMessageStartingWith("a walk cannot use 'leave'; it can use kill, ");
    assertThatThrownBy(() -> walk(1).nemesis("walk:0")).hasMessageContaining("'walk:12'");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "FSYNC | log.10000000a | log.* | log.a | snapshot.1",
        "RENAME | 00000000000000000017.index | *.index | 3.index | 3.index.tmp",
        "CREATE | currentEpoch | currentEpoch | currentEpoch | currentEpoch.tmp",
        "SEND | Sender-3/10.0.0.2 | Sender-* | Sender-4 | LearnerSender-3",
        "LOG | 12:00:01.5 [main] INFO a.B - Sent the ack to 17 | *Sent the ack to* | Sent the ack to n2"
            + " | Sent nothing"
      })
  void the_kind_of_an_event_leaves_out_what_changes(
      ProgramEvent.Kind action, String subject, String pattern, String alike, String other) {
    ProgramEvent event = new ProgramEvent("n1", true, action, subject);

    EventKind kind = EventKind.of(event).orElseThrow();

    assertThat(kind.pattern()).isEqualTo(pattern);
    assertThat(kind.matches(event)).isTrue();
    assertThat(kind.matches(new ProgramEvent("n2", true, action, alike))).isTrue();
    assertThat(kind.matches(new ProgramEvent("n1", true, action, other))).isFalse();
    assertThat(kind.matches(new ProgramEvent("n1", false, action, subject))).isFalse();
  }

  @Test
  void a_walk_injects_any_other_fault_that_it_is_given() throws Exception {
    Set<String> injected = new TreeSet<>();
    for (long seed = 1; seed <= Rounds.of(4, 100); seed++) {
      TrialPlan plan = walk(seed).nemesis("walk:12,kill,clock,loss,duplicate").plan();
      SimulatedTrial run = SimulatedTrial.of(plan);
      Scenario again = read(ScenarioText.of(RunOutcome.of(plan, run).scenario(), List.of()));

      assertThat(run.verdict().status())
          .as("seed %d: %s", seed, run.verdict().reason())
          .isEqualTo(Verdict.Status.VALID);
      assertThat(SimulatedTrial.of(again.plan(), again.script()).trace()).isEqualTo(run.trace());
      run.history().events().forEach(event -> injected.add(event.operation().f()));
    }
    assertThat(injected).contains("start-clock", "start-loss", "start-duplicate");
  }

  @Test
  void faults_with_a_time_and_a_length_stand_beside_steps() throws Exception {
    String lines =
        "at 20s: partition n1 deaf to n2 for 3s\nat 30s: cut n3 for 1s\npause n2 for 2s\nwrite n1\n";
    Scenario scenario = read("target paxos\nnodes 3\n" + lines);

    SimulatedTrial run = SimulatedTrial.of(scenario.plan(), scenario.script());

    assertThat(ScenarioText.of(scenario, List.of())).contains(lines);
    assertThat(run.verdict().status()).isEqualTo(Verdict.Status.VALID);
    assertThat(run.history().events())
        .filteredOn(event -> event.isNemesis() && event.type() == EventType.INVOKE)
        .map(event -> event.operation().f() + " " + event.time() / 1_000_000_000L)
        .containsExactly(
            "start-pause 0",
            "stop-pause 2",
            "start-partition 20",
            "stop-partition 23",
            "start-partition 30",
            "stop-partition 31");
  }

  @ParameterizedTest
  @CsvSource({
    "partition n1 deaf to n2, kill n1",
    "kill n1, partition n1 deaf to n2",
    "pause n1, 'loss {\"nodes\":[\"n1\"],\"way\":\"both\",\"perMillion\":5,\"nanos\":0,\"jitterNanos\":0}'",
    "'clock {\"kind\":\"jump\",\"nodes\":[\"n1\"],\"nanos\":5,\"ratePerMillion\":0}', pause n1"
  })
  void faults_that_overlap_on_a_node_mean_the_same_with_and_without_steps(
      String first, String second) throws Exception {
    String timed =
        "target paxos\nnodes 3\nat 10s: %s for 5s\nat 11s: %s for 1s\n".formatted(first, second);

    assertThat(faultsBySecond(timed + "write n1")).hasSize(4).isEqualTo(faultsBySecond(timed));
  }

  @Test
  void the_end_of_a_fault_leaves_another_fault_of_its_node_in_force() throws Exception {
    assertThat(
            faultsBySecond("target paxos\nnodes 3\nat 10s: cut n1 for 5s\nat 11s: kill n1 for 1s"))
        .containsExactly(
            "start-partition 10", "start-kill 11", "stop-kill 12", "stop-partition 15");
  }

  private static List<String> faultsBySecond(String text) throws Exception {
    Scenario scenario = read(text);
    return SimulatedTrial.of(scenario.plan(), scenario.script()).history().events().stream()
        .filter(event -> event.isNemesis() && event.type() == EventType.INVOKE)
        .map(event -> event.operation().f() + " " + event.time() / 1_000_000_000L)
        .toList();
  }

  @Test
  void a_fault_that_lands_while_a_step_waits_is_no_stall() throws Exception {
    Scenario scenario =
        read("target paxos\nnodes 3\nat 3s: kill n2 n3\ndelay n1 n2 n3 5s\nwrite n1");

    assertThat(SimulatedTrial.of(scenario.plan(), scenario.script()).verdict().status())
        .isEqualTo(Verdict.Status.VALID);
  }
}
