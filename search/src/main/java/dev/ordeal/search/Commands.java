package dev.ordeal.search;

import dev.ordeal.environments.RealStack;
import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.environments.docker.DockerEnvironment;
import dev.ordeal.harness.target.HostAccess;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.runner.cells.TrafficMode;
import dev.ordeal.runner.owntests.CommandWorkload;
import dev.ordeal.runner.registry.UserClassPath;
import dev.ordeal.search.explorer.ExplorationSpace;
import dev.ordeal.search.explorer.RecoveryStrategy;
import dev.ordeal.search.explorer.SeedPath;
import dev.ordeal.targetapi.shell.Shell;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The commands that a search prints, as they work where it was started.
 *
 * @param search searches again
 * @param trial repeats a trial; empty for {@code replay}
 * @param recheck says whether a scenario file still fails, with some settings changed
 */
public record Commands(
    String search,
    Optional<Function<SeedPath, String>> trial,
    BiFunction<Path, List<String>, String> recheck) {
  /** Returns those of the command line, for a search with these further options. */
  public static Commands of(ExplorationSpace space, List<String> options) {
    Optional<HostAccess> host = RealStack.hostOf(space.target());
    String ending = host.map(HostAccess::storedOptions).orElse("");
    String search =
        Shell.ordeal("explore")
            + (host.isPresent()
                ? ofStack(space) + " --nemesis " + space.nemesis()
                : space.replayCommand().substring(Shell.ordeal("replay").length()))
            + options.stream().map(each -> " " + Shell.quoted(each)).collect(Collectors.joining())
            + ending;
    return new Commands(
        search,
        Optional.empty(),
        (file, settings) ->
            Shell.ordeal("recheck", file)
                + settings.stream()
                    .map(each -> " --set " + Shell.quoted(each))
                    .collect(Collectors.joining())
                + UserClassPath.option()
                + ending);
  }

  /** Returns a sentence with the command that runs a simulated stack on Docker. */
  static String onDocker(ExplorationSpace space) {
    return "This runs the stack on Docker, where it can reach the network: "
        + (RecoveryStrategy.hasOnlyTable(space)
            ? Shell.ordeal("explore", "--on", "docker") + ofStack(space)
            : Shell.ordeal(
                "test",
                "--on",
                "docker",
                "--target",
                space.target().name(),
                "--compose",
                space.target().settings().changes().get(DockerEnvironment.COMPOSE)));
  }

  private static String ofStack(ExplorationSpace space) {
    Map<String, Object> settings = new LinkedHashMap<>(space.target().settings().changes());
    settings.putAll(space.workload().settings().changes());
    settings.remove(ComposeTarget.ON_DOCKER);
    if (RealStack.hostOf(space.target()).isPresent()) {
      // A search has another default than a scenario, and must not forget traffic=off.
      String traffic = CommandWorkload.TRAFFIC.name();
      settings.put(traffic, space.workload().settings().toJson().get(traffic));
      settings.remove(traffic, CommandWorkload.TRAFFIC.type().json().apply(TrafficMode.AUTO));
    }
    ComposeTarget.asGiven(settings);
    ComposeTarget.RECORDED.forEach(settings::remove);
    settings.values().removeIf(HostAccess.ON_HOST::equals);
    return Secrets.masked(settings).entrySet().stream()
        .map(each ->
            RealStack.of(space.target()).orElseThrow().options().contains(each.getKey())
                ? " --" + each.getKey() + " " + Shell.quoted(each.getValue().toString())
                : " --set " + Shell.quoted(each.toString()))
        .collect(Collectors.joining());
  }
}
