package dev.ordeal.environments.docker.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.nemesis.FaultContext;
import dev.ordeal.nemesis.Grudge;
import dev.ordeal.nemesis.PartitionFault;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OtherServicesTests {
  @ParameterizedTest
  @CsvSource({
    "LEADER,2",
    "LEADER,3",
    "LEADER_CLIENTS,2",
    "LEADER_CLIENTS,3",
    "LEADER_MINORITY,2",
    "LEADER_MINORITY,5"
  })
  void services_do_not_stay_with_a_leader_that_is_cut_off(PartitionFault.Shape shape, int size) {
    List<String> nodes = List.of("n1", "n2", "n3", "n4", "n5").subList(0, size);
    for (String leader : nodes) {
      Map<String, Object> details =
          new PartitionFault(List.of(shape))
              .choose(new FaultContext(nodes, Map.of("group", leader)), new Random(1))
              .details();
      Map<String, Set<String>> deaf = new LinkedHashMap<>();
      ((Map<?, ?>) details.get("deaf"))
          .forEach((node, senders) ->
              deaf.put(
                  node.toString(),
                  ((List<?>) senders).stream().map(Object::toString).collect(Collectors.toSet())));

      assertThat(OtherServices.beside(nodes, new Grudge(deaf))).isIn(deaf.get(leader));
    }
  }

  @Test
  void services_do_not_hear_a_mute_node() {
    assertThat(OtherServices.beside(List.of("n1", "n2"), new Grudge(Map.of("n1", Set.of("n2")))))
        .isEqualTo("n1");
  }
}
