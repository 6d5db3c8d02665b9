package dev.ordeal.environments.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class EgressRulesTests {
  private static final Map<String, List<String>> HOSTS =
      Map.of("db.example", List.of("192.0.2.1", "2001:db8::1"), "::1", List.of("::1"));

  /** Returns the rules after the two that each policy has. */
  private static List<String> rules(List<JsonNode> api, String... shared) {
    String service =
        """
        {"kind": "Service", "metadata": {"name": "db"}, "spec": {"externalName": "db.example"}}
        """;
    return new EgressRules(List.of(shared), List.of(new Manifest((ObjectNode) Tool.json(service))))
        .policy(api, host -> HOSTS.getOrDefault(host, List.of()))
        .json()
        .at("/spec/egress")
        .valueStream()
        .skip(2)
        .map(rule -> rule.toString().replace("\"", ""))
        .toList();
  }

  @Test
  void a_host_without_an_address_allows_nothing() {
    assertThat(rules(List.of(Tool.json("{}")), "absent.example", "absent.example:25")).isEmpty();
  }

  @Test
  void a_host_is_allowed_by_its_addresses_and_its_port() {
    assertThat(rules(List.of(), "DB.example:5432", "::1"))
        .containsExactly(
            "{to:[{ipBlock:{cidr:192.0.2.1/32}},{ipBlock:{cidr:2001:db8::1/128}}],ports:[{protocol:TCP,port:5432},{protocol:UDP,port:5432}]}",
            "{to:[{ipBlock:{cidr:::1/128}}]}");
  }

  @Test
  void a_word_is_a_namespace_or_an_external_service() {
    assertThat(rules(List.of(), "db"))
        .containsExactly(
            "{to:[{namespaceSelector:{matchLabels:{kubernetes.io/metadata.name:db}}}]}",
            "{to:[{ipBlock:{cidr:192.0.2.1/32}},{ipBlock:{cidr:2001:db8::1/128}}]}");
  }

  @Test
  void the_api_is_allowed_on_its_own_port_only() {
    String slice =
        """
        {"endpoints": [{"addresses": ["192.0.2.9"]}], "ports": [{"port": 6443}]}
        """;
    assertThat(rules(List.of(Tool.json(slice))))
        .containsExactly(
            "{to:[{ipBlock:{cidr:192.0.2.9/32}}],ports:[{protocol:TCP,port:6443},{protocol:UDP,port:6443}]}");
  }
}
