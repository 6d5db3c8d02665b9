package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.Containers;
import dev.ordeal.environments.simulated.container.ContainerSpec;
import dev.ordeal.harness.target.Judge;
import dev.ordeal.harness.target.Target;
import dev.ordeal.simulator.linux.Mount;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Collects the lines that simulated containers write through the Antithesis SDKs. */
final class SdkLines {
  private final Map<String, List<String>> unread = new TreeMap<>();
  private final boolean isReadByDriver;

  /** A host keeps its mount, since a container that differs in anything is replaced. */
  private final Map<String, Mount> mounts = new HashMap<>();

  SdkLines(Target target) {
    isReadByDriver = Judge.of(target) == Judge.TEST_COMMANDS;
  }

  /** Returns the container of a host with the file and the variables for that output. */
  ContainerSpec addTo(ContainerSpec spec, String host) {
    Map<String, String> variables = new LinkedHashMap<>(spec.environment());
    variables.putAll(Containers.sdkVariables(Containers.SDK_FOLDER));
    return new ContainerSpec(
        spec.container().with(mountsOf(host)),
        spec.command(),
        variables,
        spec.files(),
        spec.network(),
        spec.healthCheck(),
        spec.restart(),
        spec.startHooks());
  }

  /** The folder is open to every user, since programs also keep their logs there. */
  List<Mount> mountsOf(String host) {
    return List.of(
        new Mount.Tmpfs(Containers.SDK_FOLDER), mounts.computeIfAbsent(host, this::mount));
  }

  /** Adds what containers have asserted, unless the driver of test commands judges that. */
  void passTo(SdkParser parser) {
    if (!isReadByDriver) {
      unread.forEach((host, lines) -> lines.forEach(line -> parser.addLine(host, line)));
    }
  }

  private Mount mount(String host) {
    return new Mount.Lines(
        Containers.SDK_FOLDER + "/" + Containers.SDK_FILE,
        line -> unread.computeIfAbsent(host, any -> new ArrayList<>()).add(line));
  }

  List<String> take(String host) {
    return Objects.requireNonNullElse(unread.remove(host), List.of());
  }
}
