package dev.ordeal.harness.nightly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.runner.registry.Registry;
import dev.ordeal.targetapi.yaml.FileException;
import dev.ordeal.targetapi.yaml.SchemaCase;
import dev.ordeal.targetapi.yaml.Yaml;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class NightFileTests {
  private static final String ALL =
      """
      {"name": "n", "budget": "20m",
       "trial": {"plant": "M09", "nodes": 3, "interval": "1s", "time-limit": "10s", "clients": 4,
                 "rate": 100, "keys": 2, "ops-per-key": 9, "values": "small",
                 "client-timeout": "500ms", "check-timeout": "5s"},
       "matrix": [{"targets": ["paxos"], "workloads": ["register"], "nemeses": ["none", "kill"],
                   "environments": ["sim"], "seeds": [7, 42], "trial": {"nodes": 5, "rate": 0.5}},
                  {"environments": ["sim", "local"], "seeds": 3}],
       "compare": {"nights": 9, "at-least": 3, "deviations": 4.5, "share": 0.1, "fail": true},
       "regressions": {"keep-nights": 2}}
      """;
  private static final String LEAST =
      "{\"budget\": \"1m\", \"matrix\": [{\"environments\": [\"sim\"]}]}";

  private static final String SEARCH =
      """
      {"budget": "1m",
       "searches": [{"name": "s", "target": "paxos", "workload": "set", "nemesis": "kill", "plant": "M09",
                     "known": "k", "set": {"keys": 2}, "nodes": 3, "seeds": 9, "time-limit": "9s",
                     "stop-after": 2, "threads": 1}, {"node": "./n"}]}
      """;

  @Test
  void searches_share_the_time_that_is_left() {
    Optional<Duration> ten = Optional.of(Duration.ofMinutes(10));
    Optional<Duration> open = Optional.empty();

    assertThat(NightSearches.time(List.of(ten, open), Duration.ofHours(1))).hasMinutes(10);
    assertThat(NightSearches.time(List.of(open, ten, open), Duration.ofHours(1))).hasMinutes(25);
    assertThat(NightSearches.time(List.of(ten, ten), Duration.ofMinutes(4))).hasMinutes(2);
  }

  @Test
  @Tag("commands")
  void the_schema_says_what_the_reader_does() throws Exception {
    SchemaCase schema = new SchemaCase("nightly.schema.json", NightFile::of, 1);

    int taken = schema.agreeOnChangesOf(List.of(ALL, LEAST, SEARCH), 3_000);

    assertThat(taken).isBetween(150, 2_500);
  }

  @Test
  void what_a_file_does_not_say_is_as_by_default() {
    NightFile night = NightFile.of(Yaml.parse("n.yml", LEAST));

    assertThat(night.name()).isEqualTo("nightly");
    assertThat(night.keepNights()).isEqualTo(5);
    assertThat(night.comparison()).isEqualTo(new ComparisonRule(14, 5, 5, 0.05, false));
    assertThat(NightPlan.of(night, Registry.load(), Path.of("s"), 1, Shard.WHOLE, List.of()))
        .extracting(plan -> plan.trials().get(0).configuration().label())
        .isEqualTo("paxos register partition,kill,pause sim");
  }

  @Test
  void a_block_changes_the_flags_of_the_file() {
    NightFile night = NightFile.of(Yaml.parse("n.yml", ALL));

    List<NightTrial> trials =
        NightPlan.of(night, Registry.load(), Path.of("s"), 1, Shard.WHOLE, List.of()).trials();

    assertThat(trials).hasSize(2 * 2 + 2 * 3);
    assertThat(trials).extracting(each -> each.plan().nodes()).contains(5, 3);
    assertThat(trials)
        .allSatisfy(each -> assertThat(each.plan().clients()).isEqualTo(4))
        .allSatisfy(each ->
            assertThat(each.plan().target().settings().changes()).containsEntry("plant", "M09"));
    assertThat(trials)
        .filteredOn(each -> each.configuration().label().equals("paxos+M09 register kill sim"))
        .extracting(NightTrial::seed)
        .containsExactlyInAnyOrder(7L, 42L);
  }

  @Test
  void names_that_name_nothing_are_told_with_their_place() {
    wrong("environments: [moon]", "n.yml:3:20: unknown environment 'moon'");
    wrong("environments: [sim]\n    targets: [etcd]", "n.yml:4:15: unknown target 'etcd'");
    wrong("environments: [sim]\n    workloads: [stack]", "n.yml:4:17: unknown workload 'stack'");
    wrong(
        "environments: [sim]\n    nemeses: [none, flood]",
        "n.yml:4:21: unknown fault 'flood' (available: partition");
    wrong(
        "environments: [sim]\n    trial: {plant: M99}",
        "n.yml:4:20: plant: unknown bug 'M99'; did you mean M09?");
    wrong(
        "environments: [local]\n    nemeses: [loss]",
        "n.yml:4:15: the fault 'loss' needs 'loss', which the environment 'local' cannot do");
    wrong(
        "environments: [local]\n    trial: {time-limit: 2m}",
        "n.yml:3:20: a trial of 120 s on local exceeds the budget of 60 s");
    wrong(
        "environments: [sim]\n  - environments: [local, sim]",
        "n.yml:4:27: paxos register partition,kill,pause sim is in the matrix twice");
    wrong("environments: [sim, sim]", "n.yml:3:25: 'sim' is in this list twice");
    wrong(
        "environments: [sim]\n    seeds: all", "n.yml:4:12: expected a number of seeds, or a list");
  }

  private static void wrong(String block, String message) {
    String text = "budget: 1m\nmatrix:\n  - " + block + "\n";
    assertThatThrownBy(() ->
            NightPlan.of(
                NightFile.of(Yaml.parse("n.yml", text)),
                Registry.load(),
                Path.of("s"),
                1,
                Shard.WHOLE,
                List.of()))
        .isInstanceOf(FileException.class)
        .hasMessageStartingWith(message);
  }
}
