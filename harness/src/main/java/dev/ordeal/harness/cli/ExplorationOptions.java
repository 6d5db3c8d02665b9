package dev.ordeal.harness.cli;

import dev.ordeal.environments.docker.compose.ComposeFiles;
import dev.ordeal.harness.target.HostAccess;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TestCommandsTarget;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.search.SpaceOptions;
import dev.ordeal.search.explorer.ExplorationSpace;
import dev.ordeal.workload.settings.Durations;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that define the space of an exploration; its seeds are only valid within it. */
final class ExplorationOptions {
  @Option(
      names = "--target",
      paramLabel = "NAME",
      description =
          "System under test: a name from `ordeal list targets`, or a target file (default: paxos). Leave it out to judge a stack by its own tests.")
  private String target;

  @Option(
      names = "--compose",
      paramLabel = "FILE",
      description =
          "Compose file (default on Docker: those of 'docker compose up'). With --target, it supplies only the servers.")
  private String compose;

  @Option(
      names = "--services",
      paramLabel = "NAMES",
      description = "Services that get faults, comma-separated (default: all servers).")
  private String services;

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
      description =
          "Faults to inject, comma-separated, from `ordeal list faults`. On Docker, also main (kill, restart, outage and replace), calls (broken calls) or overlaps (overlapping requests). On Kubernetes: kill-container, evict, roll-out, scale-down (default: all; on Docker, calls, overlaps and the faults that find the most).")
  private String nemesis;

  @Option(
      names = {"--nodes", "--node-count"},
      paramLabel = "N",
      description = "Number of nodes (default: random for each trial).")
  private Integer nodes;

  @Option(
      names = "--date",
      paramLabel = "YYYY-MM-DD",
      description =
          "Day on which Java and Linux programs start (default: 2026-01-01, or the day after their newest certificate; a stored trial has its own).")
  private String date;

  @Mixin private SettingsOption settings;

  @Mixin private ClassPathOption classPath;

  Optional<String> compose() {
    return Optional.ofNullable(compose);
  }

  Optional<String> date() {
    return Optional.ofNullable(date);
  }

  SettingsOption settings() {
    return settings;
  }

  ExplorationSpace onDocker(Registry registry, HostAccess host) {
    return chosen(null, ExplorationSpace.DEFAULT).onDocker(registry, host, settings.all());
  }

  ExplorationSpace onKubernetes(
      Registry registry, HostAccess host, String manifests, List<String> ports) {
    return chosen(null, ExplorationSpace.DEFAULT, /* isStack= */ true)
        .onKubernetes(manifests, ports, registry, host, settings.all());
  }

  Registry registry() {
    return classPath.registry();
  }

  /** Returns the system under test without a planted bug. */
  Target target(Registry registry) {
    return chosen(null, "all").system(registry);
  }

  private SpaceOptions chosen(String bug, String usualNemesis) {
    return chosen(bug, usualNemesis, compose != null);
  }

  private SpaceOptions chosen(String bug, String usualNemesis, boolean isStack) {
    return new SpaceOptions(
        Objects.requireNonNullElse(target, isStack ? TestCommandsTarget.NAME : "paxos"),
        Optional.ofNullable(node),
        Optional.ofNullable(workload)
            .map(name -> node == null ? name : TrialArguments.workload(name)),
        Objects.requireNonNullElse(nemesis, usualNemesis),
        Optional.ofNullable(bug),
        compose(),
        Optional.ofNullable(services));
  }

  /**
   * Returns the space to explore.
   *
   * @param bug the bug to plant, or null
   * @throws IllegalArgumentException with one line, if a name or value is invalid
   */
  ExplorationSpace space(Registry registry, String bug) {
    return space(registry, bug, Durations.LONGEST);
  }

  ExplorationSpace space(Registry registry, String bug, Duration startLimit) {
    ExplorationSpace space =
        chosen(bug, "all").space(registry, date(), settings.all(), startLimit, settings::apply);
    return nodes == null ? space : space.withNodes(nodes);
  }

  /** Takes the files that {@code docker compose up} would, unless the user has named any. */
  void findCompose() throws IOException {
    if (compose == null) {
      compose = ComposeFiles.foundFrom(Path.of("")).map(ComposeFiles::toString).orElse(null);
    }
  }
}
