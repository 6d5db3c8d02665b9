package dev.ordeal.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.target.paxos.sim.TracedPaxos;
import dev.ordeal.node.invariant.ProtocolInvariant;
import dev.ordeal.node.invariant.Violation;
import dev.ordeal.node.mutants.Mutants;
import dev.ordeal.node.policy.Policies;
import dev.ordeal.node.trace.TraceCheck;
import dev.ordeal.node.trace.TraceWriter;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.testing.Rounds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks invariants against traces alone, of simulated clusters whose nodes were killed. */
@Tag("store")
class SimulatedTracesTests {
  private static final long SEEDS = Long.getLong("trace.seeds", Rounds.of(2, 6));

  /** Seeds after which a planted bug counts as missed. */
  private static final long BUDGET = 20;

  @TempDir private Path directory;

  /** Runs a trial and returns the trace of each node. */
  private Map<String, Path> run(Policies policies, long seed) throws Exception {
    Path traces = Files.createTempDirectory(directory, "seed-" + seed + "-");
    SimulatedTrial.of(
        Trial.named("test")
            .target(new SimulatedOnly(() -> new TracedPaxos(policies, traces)))
            .on(new SimEnvironment())
            .nodes(seed % 2 == 0 ? 3 : 5)
            .nemesis("kill,partition")
            .interval(Duration.ofSeconds(1))
            .timeLimit(Duration.ofSeconds(10))
            .clients(10)
            .rate(300)
            .seed(seed)
            .plan());
    Map<String, Path> files = new TreeMap<>();
    try (var paths = Files.list(traces)) {
      paths.forEach(path -> files.put(path.getFileName().toString(), path));
    }
    return files;
  }

  private static void append(Path trace, String text) throws IOException {
    Files.writeString(trace, Files.readString(trace) + text);
  }

  @Test
  void correct_nodes_break_no_invariant_that_traces_can_check() throws Exception {
    for (long seed = 1; seed <= SEEDS; seed++) {
      TraceCheck check = TraceCheck.of(run(Policies.CORRECT, seed));

      assertThat(check.violations()).as("seed %d", seed).isEmpty();
      assertThat(check.watched())
          .contains(ProtocolInvariant.I01, ProtocolInvariant.I04, ProtocolInvariant.I08)
          .doesNotContain(ProtocolInvariant.I05, ProtocolInvariant.I14, ProtocolInvariant.L1);
    }
  }

  @Test
  void planted_bugs_show_in_the_traces() throws Exception {
    expectViolation("M01", ProtocolInvariant.I08);
    expectViolation("M14", ProtocolInvariant.I06);
  }

  private void expectViolation(String bug, ProtocolInvariant wanted) throws Exception {
    Policies policies = Mutants.byId(bug).orElseThrow().policies();
    List<ProtocolInvariant> broken = new ArrayList<>();
    for (long seed = 1; seed <= BUDGET && !broken.contains(wanted); seed++) {
      TraceCheck.of(run(policies, seed)).violations().forEach(each -> broken.add(each.invariant()));
    }
    assertThat(broken).as(bug).contains(wanted);
  }

  @Test
  void an_incomplete_last_line_is_skipped_but_not_one_in_between() throws Exception {
    Map<String, Path> traces = run(Policies.CORRECT, 2);
    Path cut = traces.get("n1");
    append(cut, "{\"persist\":9999,\"records\":[{\"gro");
    assertThat(TraceCheck.of(traces).violations()).isEmpty();

    TraceWriter.open(cut).close();
    append(cut, "{\"durable\":1}\n");
    assertThatThrownBy(() -> TraceCheck.of(traces))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("not a line of a trace: {\"persist\":9999");
  }

  /** A node without a trace may have accepted the entries that the others call chosen. */
  @Test
  void a_missing_trace_causes_no_violation() throws Exception {
    Map<String, Path> traces = run(Policies.CORRECT, 2);
    traces.remove("n2");
    traces.remove("n3");

    TraceCheck check = TraceCheck.of(traces);

    assertThat(check.watched()).doesNotContain(ProtocolInvariant.I04, ProtocolInvariant.I08);
    assertThat(check.violations()).isEmpty();
  }

  @Test
  void records_that_the_trace_does_not_contain_are_a_violation() throws Exception {
    Map<String, Path> traces = run(Policies.CORRECT, 2);
    TraceWriter n1 = TraceWriter.open(traces.get("n1"));
    n1.recovered(99, false, 3, 3, 0, List.of());
    n1.close();

    assertThat(TraceCheck.of(traces).violations())
        .extracting(Violation::invariant)
        .contains(ProtocolInvariant.I09);
  }
}
