package dev.ordeal.harness.cli;

import dev.ordeal.harness.explore.ExplorationSpace;
import dev.ordeal.harness.registry.Registry;
import dev.ordeal.harness.search.SpaceOptions;
import dev.ordeal.harness.target.Target;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that define the space of an exploration; its seeds are only valid within it. */
final class ExplorationOptions {
  @Option(
      names = "--target",
      paramLabel = "NAME",
      defaultValue = "paxos",
      description =
          "System under test: a name from `ordeal list targets`, or a target file (default: ${DEFAULT-VALUE}).")
  private String target;

  @Option(
      names = {"--node", "--bin"},
      paramLabel = "PROGRAM",
      description = "Program of a node that reads and writes messages, as for Maelstrom.")
  private String node;

  @Option(
      names = {"-w", "--workload"},
      paramLabel = "NAME",
      description = "Workload of the clients (default: register, or what a planted bug needs).")
  private String workload;

  @Option(
      names = "--nemesis",
      paramLabel = "FAULTS|all",
      defaultValue = "all",
      description =
          "Faults that the search may inject; with walk, only walks (default: ${DEFAULT-VALUE}).")
  private String nemesis;

  @Option(
      names = {"--nodes", "--node-count"},
      paramLabel = "N",
      description = "Number of nodes (default: random for each trial).")
  private Integer nodes;

  @Mixin private SettingsOption settings;

  @Mixin private ClassPathOption classPath;

  Registry registry() {
    return classPath.registry();
  }

  /** Returns the system under test without a planted bug. */
  Target target(Registry registry) {
    return chosen(null).system(registry);
  }

  private SpaceOptions chosen(String bug) {
    return new SpaceOptions(
        target,
        Optional.ofNullable(node),
        Optional.ofNullable(workload)
            .map(name -> node == null ? name : TrialArguments.workload(name)),
        nemesis,
        Optional.ofNullable(bug));
  }

  /**
   * Returns the space to explore.
   *
   * @param bug the bug to plant, or null
   * @throws IllegalArgumentException with one line, if a name or value is invalid
   */
  ExplorationSpace space(Registry registry, String bug) {
    ExplorationSpace space = chosen(bug).space(registry, settings::apply);
    return nodes == null ? space : space.withNodes(nodes);
  }
}
