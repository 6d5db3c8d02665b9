package dev.ordeal.harness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.Environment;
import dev.ordeal.environments.ObservedViolation;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.target.SimulatedTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.paxos.PaxosTarget;
import dev.ordeal.harness.target.paxos.sim.SimulatedPaxos;
import dev.ordeal.harness.target.paxos.sim.VariedRequests;
import dev.ordeal.node.paxos.AcceptedEntry;
import dev.ordeal.node.paxos.Ballot;
import dev.ordeal.node.paxos.Entry;
import dev.ordeal.node.paxos.LogRecord;
import dev.ordeal.node.paxos.Rules;
import dev.ordeal.node.policy.Policies;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.testing.Rounds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks the invariants of the node in whole simulated trials. {@code -Dinvariants.seeds} sets the
 * number of seeds.
 */
@Tag("store")
class SimulatedInvariantsTests {
  private static final long SEEDS = Long.getLong("invariants.seeds", Rounds.of(1, 3));

  /** Seeds after which a broken node that was not found counts as missed. */
  private static final int BUDGET = 25;

  private static final String ALL_FAULTS = "partition,kill,pause";

  private static final Environment ROUGH =
      new SimEnvironment()
          .with(
              Map.of(
                  "loss", 50_000,
                  "duplicate", 50_000,
                  "detour", 100_000,
                  "detourNanosMax", 800_000_000,
                  "slowForce", 50_000,
                  "standstill", 10_000,
                  "driftPerMillion", 20_000));

  private static SimulatedTrial rehearse(
      Target target,
      Environment world,
      int nodes,
      String faults,
      int seconds,
      double rate,
      long seed)
      throws TrialException {
    return SimulatedTrial.of(
        Trial.named("test")
            .target(target)
            .on(world)
            .nodes(nodes)
            .nemesis(faults)
            .interval(Duration.ofSeconds(1))
            .timeLimit(Duration.ofSeconds(seconds))
            .clients(20)
            .rate(rate)
            .seed(seed)
            .plan());
  }

  private static void expectKept(Target target, Environment world, int nodes) throws Exception {
    long events = 0;
    for (long seed = 1; seed <= SEEDS; seed++) {
      SimulatedTrial rehearsal = rehearse(target, world, nodes, ALL_FAULTS, 60, 200, seed);
      assertThat(rehearsal.violations()).as("seed %d", seed).isEmpty();
      assertThat(rehearsal.verdict().status()).as("seed %d", seed).isEqualTo(Verdict.Status.VALID);
      events += rehearsal.trace().events();
    }
    assertThat(events).isGreaterThan(10_000 * SEEDS);
  }

  @Test
  void the_node_that_ships_keeps_every_invariant_in_the_usual_world() throws Exception {
    expectKept(new PaxosTarget(), new SimEnvironment(), 5);
  }

  @Test
  void the_node_that_ships_keeps_every_invariant_in_a_rough_world() throws Exception {
    expectKept(new PaxosTarget(), ROUGH, 5);
  }

  @Test
  void the_node_that_ships_keeps_every_invariant_in_other_shapes() throws Exception {
    expectKept(new PaxosTarget().with(Map.of("partitions", 1)), new SimEnvironment(), 3);
    expectKept(new PaxosTarget().with(Map.of("replicas", 5)), ROUGH, 7);
    expectKept(new PaxosTarget().with(Map.of("replicas", 1)), new SimEnvironment(), 2);
    expectKept(new PaxosTarget(), new SimEnvironment(), 1);
  }

  /**
   * Log reads, writes without a request id, and retries, which the clients of a trial do not send.
   */
  @Test
  void the_node_that_ships_keeps_every_invariant_for_every_kind_of_request() throws Exception {
    for (long seed = 1; seed <= SEEDS; seed++) {
      VariedRequests nodes = new VariedRequests();
      SimulatedTrial trial =
          rehearse(new SimulatedOnly(() -> nodes), ROUGH, 5, ALL_FAULTS, 30, 200, seed);

      assertThat(trial.violations()).as("seed %d", seed).isEmpty();
      assertThat(trial.verdict().status()).as("seed %d", seed).isEqualTo(Verdict.Status.VALID);
      assertThat(nodes.repeated()).as("seed %d", seed).isGreaterThan(100);
    }
  }

  /** Runs a broken node under dense faults, because some bugs show only then. */
  private static SimulatedTrial hard(Supplier<SimulatedTarget> nodes, long seed)
      throws TrialException {
    return rehearse(new SimulatedOnly(nodes), new SimEnvironment(), 5, ALL_FAULTS, 30, 1000, seed);
  }

  /**
   * Finds a seed with which the broken node violates the invariant, and expects no violation from
   * the correct node with the same seed. Clients must never see an anomaly without a violation.
   */
  private static void expectViolation(String invariant, Rules rules) throws TrialException {
    expectViolation(invariant, () -> new SimulatedPaxos(4, 3, Policies.planted("a rule", rules)));
  }

  private static void expectViolation(String invariant, Supplier<SimulatedTarget> nodes)
      throws TrialException {
    List<String> first = new ArrayList<>();
    for (long seed = 1; seed <= BUDGET; seed++) {
      SimulatedTrial broken = hard(nodes, seed);
      if (clientsSawIt(broken)) {
        assertThat(broken.violations()).as("seed %d: an invariant is missing", seed).isNotEmpty();
      }
      broken.violations().stream()
          .limit(1)
          .forEach(each -> first.add(each.violation().invariant()));
      if (broken.violations().stream()
          .anyMatch(each -> each.violation().invariant().equals(invariant))) {
        assertThat(broken.verdict().status()).isEqualTo(Verdict.Status.INVALID);
        assertThat(broken.verdict().reason()).contains("Invariant violated (");
        ObservedViolation violation = broken.violations().get(0);
        assertThat(violation.event()).isBetween(1L, broken.trace().events());
        assertThat(hard(() -> new SimulatedPaxos(4, 3, Policies.CORRECT), seed).violations())
            .isEmpty();
        return;
      }
    }
    throw new AssertionError(
        invariant + " held with all " + BUDGET + " seeds. Violations: " + first);
  }

  /** Tells whether the history alone is invalid. */
  private static boolean clientsSawIt(SimulatedTrial rehearsal) {
    return rehearsal.clientsSaw() == Verdict.Status.INVALID;
  }

  @Test
  void sights_promises_that_are_not_persisted() throws Exception {
    expectViolation(
        "I08",
        new Rules() {
          @Override
          public List<LogRecord> recordsOfPromise(int group, Ballot ballot) {
            return List.of();
          }
        });
  }

  @Test
  void sights_leaders_that_count_their_own_acceptance_before_it_is_durable() throws Exception {
    expectViolation(
        "I04",
        new Rules() {
          @Override
          public boolean countsOwnAcceptance(boolean durable) {
            return true;
          }
        });
  }

  @Test
  void sights_leaders_that_ignore_what_a_quorum_reported() throws Exception {
    expectViolation(
        "I05",
        new Rules() {
          @Override
          public Entry propose(List<AcceptedEntry> reports) {
            return new Entry.Noop();
          }
        });
  }

  @Test
  void sights_followers_that_trust_the_watermark_for_entries_of_another_ballot() throws Exception {
    expectViolation(
        "I06",
        new Rules() {
          @Override
          public boolean holdsTheChosen(Ballot accepted, Ballot leading) {
            return true;
          }
        });
  }

  @Test
  void sights_quorums_that_need_not_meet() throws Exception {
    expectViolation(
        "I04",
        new Rules() {
          @Override
          public int quorum(int members) {
            return members / 2;
          }
        });
  }

  @Test
  void sights_reads_that_no_probe_confirmed() throws Exception {
    expectViolation(
        "I14",
        new Rules() {
          @Override
          public boolean confirmsRead(long probeOfRead, long probeOfQuorum) {
            return true;
          }
        });
  }

  @Test
  void sights_reads_that_do_not_wait_for_the_barrier() throws Exception {
    expectViolation(
        "I14",
        new Rules() {
          @Override
          public long slotReadNeeds(long chosen, long barrier) {
            return chosen;
          }
        });
  }

  @Test
  void sights_nodes_that_never_force_their_disk() throws Exception {
    expectViolation(
        "I09",
        () -> {
          SimulatedTarget paxos = new SimulatedPaxos(4, 3, Policies.CORRECT);
          return host -> paxos.start(new UnforcedHost(host));
        });
  }
}
