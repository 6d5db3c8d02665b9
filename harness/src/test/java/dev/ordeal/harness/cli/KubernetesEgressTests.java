package dev.ordeal.harness.cli;

import static dev.ordeal.harness.cli.PlantedChart.shell;
import static dev.ordeal.harness.cli.PlantedFront.assertEnds;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Searches a server that calls a pod of another namespace at each start. */
@Tag("kubernetes")
@Tag("nightly")
class KubernetesEgressTests {
  private static final String KUBECTL =
      "kubectl --context " + PlantedChart.ADMIN + " --namespace outside ";

  private static final String OPEN_POLICY =
      "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: open}, spec: {podSelector: {}, policyTypes: [Egress], egress: [{}]}}";

  private static final String NO_ENFORCEMENT =
      "{apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {no-policies: here}}}";

  private static String address;

  @TempDir private Path folder;
  private PlantedChart chart;

  private static String server(String start) throws IOException {
    return Files.readString(PlantedFront.PLANTED.resolve("idle.yaml"))
        .replace("replicas: 2", "replicas: 1")
        .replace("# START", start);
  }

  @BeforeAll
  static void start_the_outside(@TempDir Path own) throws IOException {
    PlantedChart.needCluster();
    Path manifest =
        Files.writeString(
            own.resolve("outside.yaml"),
            server("").replace("close $client;", "close $client; warn 'called';"));
    shell(KUBECTL + "create namespace outside");
    shell(KUBECTL + "create --filename " + manifest);
    shell(KUBECTL + "rollout status deployment/front");
    address = shell(KUBECTL + "get pods --output 'jsonpath={.items[0].status.podIP}'");
    assertThat(address).isNotEmpty();
  }

  @AfterAll
  static void remove_the_outside() throws IOException {
    shell(KUBECTL + "delete namespace outside");
  }

  @BeforeEach
  void find_the_cluster() throws IOException {
    chart = new PlantedChart(folder);
  }

  private static long calls() throws IOException {
    return shell(KUBECTL + "logs deployment/front --container front").lines().count();
  }

  private Result search(String object, String... options) throws IOException {
    String call = "IO::Socket::INET->new(PeerAddr => '%s:8000', Timeout => 8);".formatted(address);
    chart.useManifests(
        Files.writeString(folder.resolve("stack.yaml"), server(call) + "---\n" + object));
    return chart.explore("", options);
  }

  @Test
  void nothing_leaves_although_the_stack_s_own_policy_allows_it() throws IOException {
    long before = calls();

    Result result = search(OPEN_POLICY, "--nemesis=evict");

    assertEnds(
        result,
        0,
        "Ordeal's own egress rules replace those of NetworkPolicy open",
        "closed the way out of the stack by a NetworkPolicy");
    assertThat(calls()).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"outside", "ADDRESS:8000"})
  void what_is_shared_is_reached_and_gets_no_repeated_writes(String shared) throws IOException {
    long before = calls();

    Result result = search("", "--nemesis=evict", "--share=" + shared.replace("ADDRESS", address));

    assertEnds(result, 0, "cannot see what leaves the stack", "(only reads)");
    assertThat(calls()).isGreaterThan(before);
  }

  @Test
  void a_cluster_that_enforces_no_policy_is_refused_until_all_hosts_are_shared()
      throws IOException {
    long before = calls();

    assertEnds(
        search(NO_ENFORCEMENT, "--nemesis=evict"),
        254,
        "does not enforce NetworkPolicies",
        "add all-hosts to --share");
    assertThat(calls()).isEqualTo(before);

    assertEnds(
        search(NO_ENFORCEMENT, "--nemesis=evict", "--share=all-hosts", "--set=traffic=requests"),
        0,
        "Ordeal repeats 2 requests of the tests (1 write)");
    assertThat(calls()).isGreaterThan(before);
  }
}
