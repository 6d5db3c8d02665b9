package dev.ordeal.environments;

import dev.ordeal.harness.target.Target;
import dev.ordeal.nemesis.Capability;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/** Launches a target as a cluster of nodes: as local processes, in containers, or simulated. */
public interface Environment {

  /** Returns the name used on the command line: {@code sim}, {@code local}, {@code docker}. */
  String name();

  /** Returns the settings that differ from this environment's defaults, as JSON values. */
  default Map<String, Object> settings() {
    return Map.of();
  }

  /**
   * Returns a copy of this environment with these settings changed, in the form of {@link
   * #settings}.
   *
   * @throws IllegalArgumentException with one line that names the invalid setting and the valid
   *     ones
   */
  default Environment with(Map<String, Object> settings) {
    if (settings.isEmpty()) {
      return this;
    }
    throw new IllegalArgumentException(
        "environment " + name() + " has no settings, so " + settings.keySet() + " cannot be set");
  }

  /** Returns the number of nodes if the environment determines it. */
  default OptionalInt nodes() {
    return OptionalInt.empty();
  }

  /** Returns the kinds of fault that this environment can inject. */
  Set<Capability> capabilities();

  /** Returns the kinds of fault that it can inject into clusters of this target. */
  default Set<Capability> capabilities(Target target) {
    return capabilities();
  }

  /**
   * Returns why this environment with its settings can never run this target, in one line; empty if
   * it can.
   */
  default Optional<String> refusal(Target target) {
    return Optional.empty();
  }

  /**
   * Checks that a cluster of this target can be launched now, without changing anything.
   *
   * @throws EnvironmentException with one line that names what is missing and how to get it
   */
  void check(Target target) throws EnvironmentException;

  /**
   * Launches the nodes. Blocks until their processes have started, which is before they are ready.
   * Everything is labelled, so that {@link #leftovers} finds it if this process dies.
   *
   * @throws EnvironmentException if the launch fails; nothing is left behind then
   */
  Deployment launch(Target target, ClusterPlan plan) throws EnvironmentException;

  /**
   * Launches the nodes and reports progress, for environments in which that can take minutes.
   *
   * @throws EnvironmentException as {@link #launch(Target, ClusterPlan)}
   */
  default Deployment launch(Target target, ClusterPlan plan, LaunchProgress progress)
      throws EnvironmentException {
    return launch(target, plan);
  }

  /**
   * Finds the processes, containers, networks and directories of trials whose harness has died.
   * Those of running trials are not listed.
   *
   * @throws EnvironmentException if the search fails
   */
  List<Leftover> leftovers() throws EnvironmentException;
}
