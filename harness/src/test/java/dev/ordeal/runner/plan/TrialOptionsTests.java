package dev.ordeal.runner.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.targetapi.yaml.Yaml;
import dev.ordeal.workload.RegisterWorkload;
import dev.ordeal.workload.Workload;
import dev.ordeal.workload.WorkloadPlan;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Every option of a trial is known wherever trials are written down. */
class TrialOptionsTests {
  private static final Registry REGISTRY = Registry.load();

  /** For each option a value that is not its default. A new option needs one here. */
  private static final Map<String, String> OTHER =
      Map.ofEntries(
          Map.entry("on", "local"),
          Map.entry("engines", "tcp://a:2376,ssh://me@b"),
          Map.entry("compose", "a.yml,b.yml"),
          Map.entry("project", "shop"),
          Map.entry("services", "db1,db2"),
          Map.entry("share", "data,host"),
          Map.entry("twice", "true"),
          Map.entry("date", "2030-02-28"),
          Map.entry("target", "paxos"),
          Map.entry("plant", "M09"),
          Map.entry("nodes", "3"),
          Map.entry("workload", "set"),
          Map.entry("nemesis", "kill:leader"),
          Map.entry("heal", "core"),
          Map.entry("interval", "1234ms"),
          Map.entry("time-limit", "17s"),
          Map.entry("clients", "7"),
          Map.entry("rate", "12.5"),
          Map.entry("keys", "4"),
          Map.entry("ops-per-key", "99"),
          Map.entry("values", "small"),
          Map.entry("node", "./my-node"),
          Map.entry("latency", "100"),
          Map.entry("latency-dist", "uniform"),
          Map.entry("topology", "line"),
          Map.entry("availability", "total"),
          Map.entry("client-timeout", "700ms"),
          Map.entry("seed", "4711"),
          Map.entry("name", "another"),
          Map.entry("check-timeout", "2m"));

  static Stream<TrialOption<?>> options() {
    return TrialOptions.ALL.stream();
  }

  private static Trial trial() {
    return Trial.named("register")
        .target(REGISTRY.target("paxos"))
        .on(REGISTRY.environment("sim"))
        .seed(1);
  }

  /** Returns a trial that has the option. */
  private static Trial trial(TrialOption<?> option) {
    return switch (option.name()) {
      case "node", "latency", "latency-dist", "topology" ->
          trial().target(REGISTRY.target("stdio"));
      case "engines", "compose", "project" -> trial().on(REGISTRY.environment("docker"));
      case "services", "share" ->
          trial().on(REGISTRY.environment("docker").with(Map.of("compose", "a.yml")));
      case "availability" -> trial().workload(REGISTRY.workload("unique-ids"));
      default -> trial();
    };
  }

  private static TrialPlan with(TrialOption<?> option) {
    assertThat(OTHER).as("values that are not defaults").containsKey(option.name());
    return option.parse(trial(option), OTHER.get(option.name()), REGISTRY).plan();
  }

  @ParameterizedTest
  @MethodSource("options")
  void an_option_is_read_as_it_is_written(TrialOption<?> option) {
    assertThat(option.text(with(option))).isEqualTo(OTHER.get(option.name()));
    if (!option.name().equals("target")) {
      assertThat(option.text(trial().plan())).isNotEqualTo(OTHER.get(option.name()));
    }
  }

  @ParameterizedTest
  @MethodSource("options")
  void an_option_is_in_trial_json(TrialOption<?> option) {
    TrialPlan read = TrialJson.read(TrialJson.of(with(option), Instant.EPOCH), REGISTRY);

    assertThat(option.text(read)).isEqualTo(OTHER.get(option.name()));
  }

  @ParameterizedTest
  @MethodSource("options")
  void an_option_is_in_the_command_that_repeats_a_trial(TrialOption<?> option) {
    assertThat(TrialCommand.of(with(option)))
        .contains(" --" + option.name() + " " + OTHER.get(option.name()));
  }

  @ParameterizedTest
  @MethodSource("options")
  void an_option_is_in_files_and_regressions(TrialOption<?> option) throws Exception {
    if (option.kind() != TrialOption.Kind.IDENTITY) {
      String details =
          JsonMapper.builder().build().writeValueAsString(TrialDetails.of(with(option)));
      TrialDetails read =
          TrialDetails.read(Yaml.parse("trial", details).fields(TrialOptions.ofFiles()));

      assertThat(option.text(read.apply(trial(option), REGISTRY).plan()))
          .isEqualTo(OTHER.get(option.name()));
    }
  }

  @Test
  void schemas_know_the_options_of_files() throws Exception {
    for (String schema : List.of("nightly", "experiment")) {
      JsonNode json =
          JsonMapper.builder()
              .build()
              .readTree(Files.readString(Path.of("../docs/schema/" + schema + ".schema.json")));
      List<String> known = new ArrayList<>();
      json.at(schema.equals("nightly") ? "/$defs/trial/properties" : "/properties/trial/properties")
          .propertyNames()
          .forEach(known::add);
      List<String> options = new ArrayList<>(TrialOptions.ofFiles());
      if (schema.equals("experiment")) {
        options.remove("interval"); // The schedule says when faults begin.
      }

      assertThat(known).as(schema).containsExactlyInAnyOrderElementsOf(options);
    }
  }

  /** A workload whose setting has the name of a flag and another type. */
  private record Named(Settings settings) implements WorkloadPlan {
    private static final Setting<String> KEYS =
        new Setting<>("keys", ValueType.text("NAMES"), "a", "names of keys");

    @Override
    public Workload draw(long seed) {
      return new RegisterWorkload().draw(seed);
    }

    @Override
    public WorkloadPlan with(Settings chosen) {
      return new Named(chosen);
    }
  }

  @Test
  void a_setting_of_a_user_may_have_the_name_of_a_flag() {
    TrialPlan plan = trial().workload(new Named(Settings.of(Named.KEYS))).set("keys", "a,b").plan();

    assertThat(TrialCommand.of(plan)).endsWith(" --set keys=a,b").doesNotContain("--keys");
  }

  @Test
  void a_setting_belongs_to_the_target_or_to_the_workload() {
    assertThat(trial().set("target.partitions", "2").plan().target().settings().changes())
        .containsEntry("partitions", 2);
    assertThatThrownBy(() -> trial().set("tarqet.partitions", "2"))
        .hasMessageStartingWith("unknown setting 'tarqet.partitions'");
  }

  @Test
  void the_command_of_a_trial_that_a_search_ran_is_in_trial_json() {
    TrialPlan plan = trial().origin("./ordeal replay 4711.3").plan();

    assertThat(TrialJson.read(TrialJson.of(plan, Instant.EPOCH), REGISTRY).command())
        .isEqualTo("./ordeal replay 4711.3");
  }

  @Test
  void settings_without_a_flag_are_in_the_command_and_in_files() {
    TrialPlan plan = trial().set("partitions", "2").plan();

    assertThat(TrialCommand.of(plan)).endsWith(" --set partitions=2");
    assertThat(TrialDetails.of(plan)).containsEntry("set", Map.of("partitions", 2));
    assertThat(TrialJson.read(TrialJson.of(plan, Instant.EPOCH), REGISTRY).target().settings())
        .isEqualTo(plan.target().settings());
  }
}
