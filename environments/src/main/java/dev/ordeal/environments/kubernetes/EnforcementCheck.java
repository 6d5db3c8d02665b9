package dev.ordeal.environments.kubernetes;

import dev.ordeal.environments.LaunchProgress;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds out whether a cluster enforces NetworkPolicies, which it accepts in any case. The relay
 * calls a second pod of the new namespace, so the check sends nothing to anybody else.
 */
record EnforcementCheck(Kubectl kubectl, PodWaits waits, String image, LaunchProgress progress) {
  private static final String POD = "ordeal-probe";
  private static final Duration LIMIT = Duration.ofSeconds(20);

  private static final String LISTEN =
      """
      use IO::Socket::IP;
      my $server = IO::Socket::IP->new(LocalHost => $ENV{ADDRESS}, LocalPort => 8000, Listen => 16) or die $@;
      close $_ while $_ = $server->accept;
      """;

  private static final String CONNECT =
      """
      use IO::Socket::IP;
      print IO::Socket::IP->new(PeerHost => $ARGV[0], PeerPort => 8000, Timeout => 1) ? "true" : "false";
      """;

  private static final String CLOSED =
      """
      {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "%s"},
       "spec": {"podSelector": {}, "policyTypes": ["Egress"]}}
      """
          .formatted(POD);

  /** Returns whether a policy stops the calls, and leaves the namespace as it was. */
  boolean passes() {
    Manifest pod = Relay.pod(POD, image, LISTEN);
    ((ObjectNode) pod.containers().getFirst())
        .putArray("env")
        .addObject()
        .put("name", "ADDRESS")
        .withObject("/valueFrom/fieldRef")
        .put("fieldPath", "status.podIP");
    kubectl.create(List.of(pod));
    new Installation(kubectl, waits, waits.limit(), progress).await(List.of(pod));
    progress.at("waiting for", "the check that NetworkPolicies are enforced");
    String address =
        kubectl
            .run("get", "pod", POD, "--output=jsonpath={.status.podIP}")
            .orThrow("read the address of " + POD);
    awaitConnection(address);
    kubectl.create(List.of(new Manifest((ObjectNode) Tool.json(CLOSED))));
    // One call can time out on a busy node.
    boolean isEnforced =
        Tool.await(LIMIT, () -> IntStream.range(0, 2).noneMatch(tries -> connects(address)));
    kubectl.run("delete", "networkpolicy", POD).orThrow("delete the NetworkPolicy " + POD);
    // The calls have failed because of the policy only if they work again without it.
    awaitConnection(address);
    kubectl.run("delete", "pod", POD, "--wait=false").orThrow("delete the pod " + POD);
    return isEnforced;
  }

  private void awaitConnection(String address) {
    if (!Tool.await(LIMIT, () -> connects(address))) {
      throw new ClusterException(
          "cannot check that NetworkPolicies are enforced, since two pods of a new namespace do not reach each other");
    }
  }

  private boolean connects(String address) {
    return Boolean.parseBoolean(
        kubectl
            .run("exec", Relay.POD, "--", "perl", "-e", CONNECT, address)
            .orThrow("check that NetworkPolicies are enforced"));
  }
}
