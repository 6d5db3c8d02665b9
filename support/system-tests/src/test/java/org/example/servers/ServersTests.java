package org.example.servers;

import static dev.ordeal.workload.Workloads.set;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The table of servers in the manual: each runs as published, is killed and serves again, and gives
 * the same trace twice. {@code -Dordeal.servers=Jetty,H2} chooses among those with a source file.
 */
@Tag("junit")
class ServersTests {
  private static final int MOST_LINES = 60;
  private static final int MOST_COLUMNS = 120;

  private static final List<String> NIGHTLY =
      List.of(
          // One per line.
          "Tomcat",
          "Netty",
          "Curator",
          "SpringBoot",
          "Jetty",
          "Undertow",
          "Vertx",
          "ReactorNetty",
          "Grizzly",
          "HttpCore",
          "Pekko",
          "Sshd",
          "Grpc",
          "AeronCluster",
          "Cassandra",
          "KafkaStreams",
          "Ignite",
          "Infinispan",
          "JGroups",
          "ActiveMq",
          "Artemis",
          "Derby",
          "Hsqldb");

  static Stream<String> nightly() {
    String chosen = System.getProperty("ordeal.servers");
    return chosen == null ? NIGHTLY.stream() : Stream.of(chosen.split(",", -1));
  }

  @BeforeAll
  static void needsItsJdk() {
    Needs.jdk25(SimulatorJvm::find);
  }

  @Test
  void a_small_server_returns_and_repeats() throws Exception {
    a_server_returns_and_repeats("H2");
  }

  @Tag("nightly")
  @ParameterizedTest
  @MethodSource("nightly")
  void a_server_returns_and_repeats(String source) throws Exception {
    assertThat(Sources.text(source).lines())
        .hasSizeLessThanOrEqualTo(MOST_LINES)
        .allMatch(line -> line.length() <= MOST_COLUMNS);
    ServerTarget target = new ServerTarget(source);
    returnsAndRepeats(
        Trial.named(target.name())
            .target(target)
            .workload(set())
            .nodes(Math.max(2, target.server().nodes()))
            .nemesis(target.server().faults()));
  }

  @Tag("nightly")
  @ParameterizedTest
  @CsvSource({
    "zookeeper, kill",
    "kafka, kill",
    "hazelcast, kill:one", // It keeps its data in memory.
    "ratis, kill",
    "sofa-jraft, kill",
    "jgroups-raft, kill",
    "microraft, kill"
  })
  void a_built_in_target_returns_and_repeats(String name, String kill) throws Exception {
    Trial trial = Trial.named(name).target(Registry.load().target(name));
    returnsAndRepeats(
        (name.equals("kafka") ? trial.workload(set()) : trial)
            .nodes(3)
            .nemesis(kill + ",partition"));
  }

  private static void returnsAndRepeats(Trial unfinished) throws Exception {
    Trial trial =
        unfinished
            .on(new SimEnvironment())
            .environmentSettings(Map.of(SimEnvironment.TWICE, true))
            .interval(Duration.ofSeconds(3))
            .timeLimit(Duration.ofSeconds(14))
            .clients(3)
            .rate(10)
            .seed(1);

    TrialResult first = trial.run();

    assertThat(first.verdict().status()).as(first::account).isEqualTo(Verdict.Status.VALID);
    List<Event> events = first.history().events();
    assertThat(events).anyMatch(event -> event.operation().f().equals("start-partition"));
    assertThat(events)
        .filteredOn(event -> event.operation().f().equals("start-kill"))
        .isNotEmpty()
        .allSatisfy(kill -> assertThat(servedAfter(kill, events)).containsAll(nodesOf(kill)));
    // The trace is empty if the second run, in the same JVM, differed from the first.
    assertThat(first.trace()).isNotEmpty();
  }

  private static List<String> nodesOf(Event fault) {
    List<?> nodes = (List<?>) ((Map<?, ?>) fault.operation().value()).get("nodes");
    return nodes.stream().map(String::valueOf).toList();
  }

  private static List<String> servedAfter(Event fault, List<Event> events) {
    return events.stream()
        .filter(event -> event.index() > fault.index() && event.type() == EventType.OK)
        .map(Event::node)
        .toList();
  }
}
