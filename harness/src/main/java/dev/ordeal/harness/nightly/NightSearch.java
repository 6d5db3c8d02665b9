package dev.ordeal.harness.nightly;

import dev.ordeal.harness.target.HostAccess;
import dev.ordeal.harness.target.TestCommandsTarget;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.search.SearchPlan;
import dev.ordeal.search.SpaceOptions;
import dev.ordeal.search.explorer.ExplorationSpace;
import dev.ordeal.targetapi.yaml.Fields;
import dev.ordeal.targetapi.yaml.FileException;
import dev.ordeal.targetapi.yaml.Value;
import dev.ordeal.workload.settings.Durations;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** An entry of {@code searches} in the file of a night. Its keys are options of {@code explore}. */
record NightSearch(
    Optional<String> name,
    Fields fields,
    long seeds,
    Optional<Duration> timeLimit,
    int stopAfter,
    Optional<Integer> threads) {
  private static final List<String> WORDS =
      List.of(
          "target",
          "node",
          "workload",
          "nemesis",
          "plant",
          "known",
          "compose",
          "services",
          "date",
          "on",
          "command",
          "share",
          "kubernetes",
          "context",
          "port");
  private static final List<String> KEYS =
      Stream.concat(
              WORDS.stream(),
              Stream.of("name", "set", "nodes", "seeds", "time-limit", "stop-after", "threads"))
          .toList();
  private static final int COUNT_MAX = 1_000;

  static NightSearch read(Value value) {
    Fields fields = value.fields(KEYS);
    WORDS.forEach(key -> fields.optional(key).ifPresent(Value::text));
    fields
        .optional("set")
        .ifPresent(set -> set.entries().values().forEach(NightSearch::checkSetting));
    fields.optional("nodes").ifPresent(NightSearch::count);
    fields
        .optional("on")
        .filter(on -> !List.of("sim", "docker").contains(on.text()))
        .ifPresent(on -> {
          throw on.wrong("expected sim or docker");
        });
    return new NightSearch(
        fields.optional("name").map(NightFile::name),
        fields,
        fields
            .optional("seeds")
            .map(each -> each.whole(1, Integer.MAX_VALUE))
            .orElse(Long.MAX_VALUE),
        fields.optional("time-limit").map(Value::length),
        fields.optional("stop-after").map(NightSearch::count).orElse(Integer.MAX_VALUE),
        fields.optional("threads").map(NightSearch::count));
  }

  private static void checkSetting(Value value) {
    if (value.isList() || value.isMapping() || value.plain() == null) {
      throw value.wrong("expected a text, a number, true or false");
    }
  }

  private static int count(Value value) {
    return (int) value.whole(1, COUNT_MAX);
  }

  private Optional<String> word(String key) {
    return fields.optional(key).map(Value::text);
  }

  private boolean isReal() {
    return word("on")
        .map("docker"::equals)
        .orElse(word("command").or(() -> word("kubernetes")).isPresent());
  }

  Optional<Path> known() {
    return fields
        .optional("known")
        .map(value -> value.checked(() -> SearchPlan.checkedFolder(Path.of(value.text()))));
  }

  /**
   * Returns its space.
   *
   * @throws FileException with the place of a name or value that is wrong
   */
  ExplorationSpace space(Registry registry) {
    SpaceOptions options =
        new SpaceOptions(
            word("target")
                .orElse(
                    word("compose").or(() -> word("kubernetes")).isPresent()
                        ? TestCommandsTarget.NAME
                        : "paxos"),
            word("node"),
            word("workload"),
            word("nemesis").orElse(isReal() ? ExplorationSpace.DEFAULT : "all"),
            word("plant"),
            word("compose"),
            word("services"));
    fields
        .optional("target")
        .ifPresent(value -> value.checked(() -> registry.target(value.text())));
    fields
        .optional("workload")
        .ifPresent(value -> value.checked(() -> registry.workload(value.text())));
    try {
      Map<String, String> settings = new LinkedHashMap<>();
      fields
          .optional("set")
          .ifPresent(
              set -> set.entries().forEach((key, value) -> settings.put(key, value.scalar())));
      if (word("kubernetes").isPresent()
          ? word("on").isPresent()
          : word("context").or(() -> word("port")).isPresent()) {
        throw new IllegalArgumentException(
            "'context' and 'port' need 'kubernetes', which takes the place of 'on'");
      }
      if (isReal()) {
        HostAccess host =
            new HostAccess(
                word("command").map(line -> List.of("sh", "-c", line)).orElse(List.of()),
                settings,
                word("share"),
                word("context"));
        return word("kubernetes")
            .map(files ->
                options.onKubernetes(
                    files, word("port").stream().toList(), registry, host, settings))
            .orElseGet(() -> options.onDocker(registry, host, settings));
      }
      if (word("command").or(() -> word("share")).isPresent()) {
        throw new IllegalArgumentException("'command' and 'share' need 'on: docker'");
      }
      ExplorationSpace space =
          options.space(registry, word("date"), settings, Durations.LONGEST, this::withSettings);
      return fields
          .optional("nodes")
          .map(value -> value.checked(() -> space.withNodes(count(value))))
          .orElse(space);
    } catch (FileException e) {
      throw e;
    } catch (IllegalArgumentException e) {
      throw fields.wrong(e.getMessage());
    }
  }

  private ExplorationSpace withSettings(ExplorationSpace usual) {
    ExplorationSpace space = usual;
    for (Map.Entry<String, Value> each :
        fields.optional("set").map(Value::entries).orElse(Map.of()).entrySet()) {
      ExplorationSpace before = space;
      space = each.getValue().checked(() -> before.set(each.getKey(), each.getValue().scalar()));
    }
    return space;
  }
}
