package dev.ordeal.harness.target.paxos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.Image;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.PlantedBug;
import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.Faults;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The launch commands, configurations and images of the target. */
class PaxosTargetTests {
  private final PaxosTarget target = new PaxosTarget();

  private record View(World world, List<String> nodes) implements NodeView {
    @Override
    public String cluster() {
      return "c1";
    }

    @Override
    public String node() {
      return "n1";
    }

    @Override
    public HostPort bind(String port) {
      return new HostPort("10.0.0.1", port.equals("client") ? 7001 : 7002);
    }

    @Override
    public HostPort dial(String peer, String port) {
      return new HostPort("10.0.0." + peer.substring(1), port.equals("client") ? 7001 : 7002);
    }

    @Override
    public String configDirectory() {
      return "/etc/ordeal";
    }

    @Override
    public String dataDirectory() {
      return "/var/lib/ordeal/data";
    }
  }

  @Test
  void image_has_what_the_dockerfile_copies_and_the_command_what_it_puts_there() {
    Image image = target.image();
    Launch launch = target.launch(new View(NodeView.World.CONTAINER, List.of("n1", "n2")));

    assertThat(image.context()).hasSize(1);
    String source = image.context().keySet().iterator().next();
    assertThat(image.context().get(source)).isRegularFile();
    int jar = launch.command().indexOf("-cp") + 1;
    assertThat(image.dockerfile()).contains("COPY " + source + " " + launch.command().get(jar));
    assertThat(launch.command()).startsWith("java").endsWith("--config", "/etc/ordeal/node.json");
  }

  @Test
  void config_names_addresses_peers_and_writeback_storage() throws Exception {
    Launch launch =
        target.launch(new View(NodeView.World.LOCAL, List.of("n1", "n2", "n3", "n4", "n5")));

    assertThat(launch.files()).containsOnlyKeys("node.json");
    JsonNode config = new ObjectMapper().readTree(launch.files().get("node.json"));
    assertThat(config.at("/client/host").asString("")).isEqualTo("10.0.0.1");
    assertThat(config.at("/peer/port").asInt(0)).isEqualTo(7002);
    assertThat(config.at("/peers").size()).isEqualTo(4);
    assertThat(config.at("/peers/n5").asString("")).isEqualTo("10.0.0.5:7002");
    assertThat(config.at("/storage").asString("")).isEqualTo("writeback");
    assertThat(config.at("/partitions").asInt(0)).isEqualTo(8);
    assertThat(config.at("/replicas").asInt(0)).isEqualTo(3);
    assertThat(config.at("/dataDirectory").asString("")).isEqualTo("/var/lib/ordeal/data");
    assertThat(config.has("plant")).isFalse();
  }

  @Test
  void a_planted_bug_goes_into_the_settings_and_into_every_config() throws Exception {
    Target planted = target.with(Map.of("plant", "M05"));

    Launch launch = planted.launch(new View(NodeView.World.LOCAL, List.of("n1", "n2")));
    JsonNode config = new ObjectMapper().readTree(launch.files().get("node.json"));
    assertThat(config.at("/plant").asString("")).isEqualTo("M05");
    assertThat(planted.settings().changes()).isEqualTo(Map.of("plant", "M05"));
    assertThat(target.with(planted.settings().changes()).settings()).isEqualTo(planted.settings());
    assertThat(target.settings().changes()).isEmpty();
  }

  @Test
  void the_way_of_reading_goes_into_every_config() throws Exception {
    View view = new View(NodeView.World.CONTAINER, List.of("n1", "n2"));

    JsonNode usual = config(target.launch(view));
    JsonNode leases = config(target.with(Map.of("reads", "lease", "drift", 7)).launch(view));

    assertThat(usual.has("reads")).isFalse();
    assertThat(usual.has("clockDriftPercent")).isFalse();
    assertThat(leases.path("reads").asString("")).isEqualTo("lease");
    assertThat(leases.path("clockDriftPercent").asInt(0)).isEqualTo(7);
  }

  @Test
  void leases_survive_only_clocks_that_drift_no_more_than_they_allow_for() {
    Target leases = target.with(Map.of("reads", "lease"));
    Target loose = leases.with(Map.of("drift", 51));

    for (String fault : List.of("clock", "clock:drift", "clock:strobe")) {
      assertThat(refusal(target, fault)).as(fault).isEmpty();
      assertThat(refusal(leases, fault))
          .contains(
              "leases trust the clocks: with reads=lease, use clock:jump, or clock:drift with"
                  + " drift=51 or more");
    }
    assertThat(refusal(leases, "clock:jump")).isEmpty();
    assertThat(refusal(leases, "partition")).isEmpty();
    assertThat(refusal(loose, "clock:drift")).isEmpty();
    assertThat(refusal(loose, "clock")).isPresent();
  }

  private static JsonNode config(Launch launch) throws IOException {
    return new ObjectMapper().readTree(launch.files().get("node.json"));
  }

  private static Optional<String> refusal(Target target, String fault) {
    return target.refusal(Faults.BUILT_IN.parse(fault).get(0));
  }

  @Test
  void a_bug_of_leases_is_planted_in_a_cluster_that_reads_by_lease() {
    assertThat(target.planted("M26").settings().changes())
        .containsEntry("plant", "M26")
        .containsEntry("reads", "lease")
        .containsEntry("drift", 51);
    assertThat(target.with(Map.of("reads", "log")).planted("M26").settings().changes())
        .containsEntry("reads", "log");
  }

  @Test
  void plants_are_named_once_and_have_a_sentence_and_faults() {
    List<PlantedBug> plants = target.plants();

    assertThat(plants).extracting(PlantedBug::id).doesNotHaveDuplicates().contains("F01", "M47");
    assertThat(plants)
        .allSatisfy(plant -> {
          assertThat(plant.sentence()).isNotBlank().doesNotEndWith(".");
          assertThat(Faults.BUILT_IN.parse(plant.faults())).isNotNull();
        });
  }

  @Test
  void an_unknown_setting_or_bug_is_refused_with_the_known_ones() {
    assertThatThrownBy(() -> target.with(Map.of("plant", "M99")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith(
            "plant: unknown bug 'M99'; did you mean M09? (available: F01, F02, ")
        .hasMessageNotContaining("\n");
    assertThatThrownBy(() -> target.with(Map.of("shards", 3)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(
            "unknown setting 'shards' (available: partitions, replicas, plant, format, reads,"
                + " drift, stamps, trace, client, simulate)");
  }
}
