package dev.ordeal.environments.kubernetes;

import dev.ordeal.environments.egress.SharedHosts;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The NetworkPolicy that closes the way out of one copy. Its pods may reach each other, name
 * servers, the cluster's API, and what the user shares.
 *
 * @param shared the hosts, namespaces and external Services of {@code --share}
 * @param objects those of the copy
 */
record EgressRules(List<String> shared, List<Manifest> objects) {
  private static final String POLICY =
      """
      {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "ordeal-egress"},
       "spec": {"podSelector": {}, "policyTypes": ["Egress"], "egress": [
        {"to": [{"podSelector": {}}]},
        {"ports": [{"protocol": "UDP", "port": 53}, {"protocol": "TCP", "port": 53}]}]}}
      """;

  private static final String API =
      "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/kubernetes";

  private static final String LOOK_UP =
      """
      use Socket qw(:addrinfo SOCK_STREAM);
      my (undef, @found) = getaddrinfo($ARGV[0], "", {socktype => SOCK_STREAM});
      print((getnameinfo($_->{addr}, NI_NUMERICHOST))[1], "\\n") for @found;
      """;

  /** Returns the policy for a namespace whose relay runs, since that looks the hosts up. */
  Manifest policy(Kubectl kubectl) {
    return policy(
        kubectl.read(API).stream().toList(),
        host ->
            kubectl
                .run("exec", Relay.POD, "--", "perl", "-e", LOOK_UP, "--", host)
                .orThrow("look up the shared host " + host)
                .lines()
                .toList());
  }

  /**
   * Returns the policy.
   *
   * @param api the endpoint slices of the cluster's API
   * @param addresses looks a host up
   */
  Manifest policy(List<JsonNode> api, Function<String, List<String>> addresses) {
    ObjectNode json = (ObjectNode) Tool.json(POLICY);
    ArrayNode rules = json.withArray("/spec/egress");
    for (JsonNode slice : api) {
      allow(
          rules,
          slice
              .path("endpoints")
              .valueStream()
              .flatMap(each -> each.path("addresses").valueStream())
              .map(node -> node.asString(""))
              .toList(),
          slice.path("ports").valueStream().map(each -> each.path("port").asInt(0)).toList());
    }
    List<String> hosts = new ArrayList<>();
    for (String name : shared) {
      if (SharedHosts.isHost(name)) {
        hosts.add(name);
      } else {
        rules
            .addObject()
            .putArray("to")
            .addObject()
            .withObject("/namespaceSelector/matchLabels")
            .put("kubernetes.io/metadata.name", name);
        externalNames(name).forEach(hosts::add);
      }
    }
    for (String host : hosts) {
      String[] parts = host.split(":", -1);
      boolean hasPort = parts.length == 2;
      allow(
          rules,
          addresses.apply(SharedHosts.normal(hasPort ? parts[0] : host)),
          hasPort ? List.of(Integer.parseInt(parts[1])) : List.of());
    }
    return new Manifest(json);
  }

  private Stream<String> externalNames(String service) {
    return objects.stream()
        .filter(each -> each.is("Service") && each.name().equals(service))
        .map(each -> each.json().at("/spec/externalName").asString(""))
        .filter(name -> !name.isEmpty());
  }

  /** A rule without addresses would allow all of them, and one without ports allows all ports. */
  private static void allow(ArrayNode rules, List<String> addresses, List<Integer> ports) {
    if (addresses.isEmpty()) {
      return;
    }
    ObjectNode rule = rules.addObject();
    for (String address : addresses) {
      rule.withArrayProperty("to")
          .addObject()
          .putObject("ipBlock")
          .put("cidr", address + (address.contains(":") ? "/128" : "/32"));
    }
    for (int port : ports) {
      for (String protocol : List.of("TCP", "UDP")) {
        rule.withArrayProperty("ports").addObject().put("protocol", protocol).put("port", port);
      }
    }
  }
}
