package dev.ordeal.search;

import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.environments.simulated.jvm.LaunchCheck;
import dev.ordeal.environments.simulated.worker.WorkerHost;
import dev.ordeal.harness.target.PartitionedTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.history.text.Limits;
import dev.ordeal.history.text.TextFile;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioException;
import dev.ordeal.runner.scenario.ScenarioReader;
import dev.ordeal.runner.scenario.ScenarioSource;
import dev.ordeal.search.explorer.ExplorationSpace;
import dev.ordeal.simulator.Architecture;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A scenario on disk. A comment in it says how many runs around it failed when it was saved. */
public record ScenarioFile(Path path, String text, Scenario scenario) {
  private static final Pattern SAVED =
      Pattern.compile(
          "(?m)^# When saved, (\\d{1,6}) of ([1-9]\\d{0,5}) runs around it failed(?: on (\\w+))?\\.\\R?");

  /** A layout is drawn too, although it is not among a target's variations. */
  private static final List<String> LAYOUT =
      List.of(PartitionedTarget.PARTITIONS, PartitionedTarget.REPLICAS);

  /**
   * Reads one.
   *
   * @throws IOException with one line that names the file, also if it is no scenario
   */
  public static ScenarioFile read(Path path, Registry registry) throws IOException {
    try {
      if (!Files.isRegularFile(path)) {
        throw new IOException("no such file");
      }
      String text = TextFile.readWhole(path, Limits.SCENARIO_BYTES);
      Scenario scenario =
          ScenarioReader.read(
              ScenarioSource.read(path, Optional.empty()), registry, new SimEnvironment());
      if (scenario.length() == 0 && scenario.expected().isEmpty()) {
        throw new IOException("it has no steps");
      }
      return new ScenarioFile(path, text, scenario);
    } catch (IOException | ScenarioException | IllegalArgumentException e) {
      throw new IOException("cannot read " + path + ": " + e.getMessage(), e);
    }
  }

  /** Returns the scenario files in a folder and below it. */
  public static List<Path> list(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
      return files.filter(each -> each.toString().endsWith(".scenario")).sorted().toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** Ignores a count from other binaries, which may have failed where these never did. */
  public Optional<Recheck.Count> saved() {
    Matcher line = SAVED.matcher(text);
    return line.find() && (Optional.ofNullable(line.group(3)).equals(processor()) || !hasBinaries())
        ? countIn(text)
        : Optional.empty();
  }

  private boolean hasBinaries() {
    Target target = scenario.plan().target();
    return SimEnvironment.runsJavaPrograms(target) && LaunchCheck.isOfLinuxPrograms(target);
  }

  /** A count names its processor, unless that is amd64. */
  private static Optional<String> processor() {
    return WorkerHost.architecture()
        .filter(own -> own != Architecture.AMD64)
        .map(Architecture::dockerName);
  }

  /** Writes how many runs failed into a file, and their failure unless it expects one. */
  public static void save(Path path, Recheck runs) throws IOException {
    Path file = path.toRealPath();
    String rest = SAVED.matcher(Files.readString(file)).replaceAll("").stripTrailing();
    if (rest.lines().noneMatch(line -> line.strip().startsWith("expect "))) {
      rest +=
          "\nexpect "
              + runs.same()
                  .get(0)
                  .scenario()
                  .expectedFailure()
                  .orElse(runs.same().get(0).failure())
                  .expectation();
    }
    Path draft = file.resolveSibling("." + file.getFileName() + ".draft");
    Files.writeString(draft, withCount(rest, runs.count()));
    Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
  }

  static String withCount(String text, Recheck.Count count) {
    return "%s\n# When saved, %s runs around it failed%s.\n"
        .formatted(text.stripTrailing(), count.words(), processor().map(" on "::concat).orElse(""));
  }

  /** Returns the count in the text of a scenario, whichever processor it is from. */
  public static Optional<Recheck.Count> countIn(String text) {
    return SAVED
        .matcher(text)
        .results()
        .findFirst()
        .map(line ->
            new Recheck.Count(Integer.parseInt(line.group(1)), Integer.parseInt(line.group(2))));
  }

  /**
   * Returns the scenario on the system of a search. Of its own target, only drawn settings stay.
   */
  public Scenario on(ExplorationSpace space) {
    if (!scenario.plan().target().name().equals(space.target().name())) {
      throw new IllegalArgumentException(
          "%s is for the target %s, not %s"
              .formatted(path, scenario.plan().target().name(), space.target().name()));
    }
    List<String> drawn =
        space.drawnSettings(scenario.plan()).stream().map(each -> each.split("=", 2)[0]).toList();
    Map<String, Object> kept = new LinkedHashMap<>(scenario.plan().target().settings().changes());
    kept.keySet()
        .removeIf(name ->
            !drawn.contains(name)
                && !(TargetAbilities.of(space.target()).has(PartitionedTarget.class)
                    && LAYOUT.contains(name)));
    return scenario.with(scenario.plan().with(space.target().with(kept)));
  }

  /** Returns the settings in which another scenario's target differs, as {@code name=value}. */
  List<String> differences(Scenario other) {
    Map<String, Object> own = scenario.plan().target().settings().toJson();
    return Secrets.masked(other.plan().target().settings().toJson()).entrySet().stream()
        .filter(each -> !ComposeTarget.RECORDED.contains(each.getKey()))
        .filter(each -> !Objects.equals(each.getValue(), own.get(each.getKey())))
        .map(Object::toString)
        .toList();
  }
}
