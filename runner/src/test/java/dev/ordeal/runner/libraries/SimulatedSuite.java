package dev.ordeal.runner.libraries;

import dev.ordeal.runner.libraries.Outcome.Status;
import dev.ordeal.simulator.Host;
import dev.ordeal.simulator.Program;
import dev.ordeal.simulator.Simulation;
import dev.ordeal.simulator.kept.Keeping;
import dev.ordeal.simulator.race.Switcher;
import dev.ordeal.simulator.race.WatchedClasses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs {@link SuiteMain} in each {@link Mode}. If a test ends the process or the simulation, it has
 * failed, and a new simulation goes on with the next one.
 */
final class SimulatedSuite {
  /** Begins a line of its output that tells why classes were not kept. */
  static final String NOT_KEPT = "classes are not kept: ";

  private static final long SEED = 1;

  /** Longer than the timeout that {@link SuiteMain} gives a test. */
  private static final Duration LONGEST_SILENCE = Duration.ofMinutes(3);

  private static final WatchedClasses WATCHED =
      new WatchedClasses(
          Optional.empty(),
          true,
          List.of("dev.ordeal.", "org.junit.", "org.assertj.", "org.mockito.", "net.bytebuddy."));

  private final Workspace workspace;
  private final Mode mode;
  private final Path report;
  private int simulations;
  private int switches;

  private SimulatedSuite(Workspace workspace, Mode mode) throws IOException {
    this.workspace = workspace;
    this.mode = mode;
    this.report = Files.createFile(workspace.report(mode));
  }

  /** Takes the folder of a {@link Workspace}. */
  public static void main(String[] arguments) throws IOException {
    for (Mode mode : Mode.values()) {
      new SimulatedSuite(new Workspace(Path.of(arguments[0])), mode).run();
    }
  }

  private void run() throws IOException {
    long began = System.nanoTime();
    for (Optional<String> stop = attempt(); stop.isPresent(); stop = attempt()) {
      failRunningTest(stop.get());
    }
    System.out.printf(
        "%s: %s s, %s simulations, %s switches%n",
        mode, Duration.ofNanos(System.nanoTime() - began).toSeconds(), simulations, switches);
  }

  private Optional<String> attempt() throws IOException {
    byte[] before = Files.readAllBytes(report);
    Keeping.Simulating<Optional<String>, IOException> simulation =
        () -> {
          Files.write(report, before);
          return simulate();
        };
    return mode == Mode.FRESH
        ? simulation.run()
        : Keeping.run(simulation, why -> System.out.println(NOT_KEPT + why));
  }

  /** Returns why the program has not come to its end. */
  private Optional<String> simulate() throws IOException {
    Path folder = workspace.folder().resolve(mode + "-" + ++simulations);
    try (Simulation simulation = Simulation.begin(SEED)) {
      Switcher switcher =
          Switcher.begin(
              (host, hasClass) -> mode == Mode.FRESH ? WatchedClasses.NONE : WATCHED,
              mode == Mode.SWITCHES ? Switcher.Mode.DRAW : Switcher.Mode.REPLAY,
              List.of(),
              SEED);
      Host host = simulation.addHost("n1", workspace.createWorkingFolder(folder.resolve("n1")));
      host.network().publishNames(folder.resolve("names"));
      host.setAssertions(List.of("-ea"));
      host.setOptions(Workspace.OPENED);
      int[] exitCode = {0};
      host.start(
          program(folder.resolve("node.log")),
          code -> {
            exitCode[0] = code;
            simulation.stop();
          });
      long reported;
      do {
        reported = Files.size(report);
        simulation.run(simulation.now() + LONGEST_SILENCE.toNanos());
      } while (!simulation.isStopped() && Files.size(report) > reported);
      switches += switcher.report().lines().size();
      if (exitCode[0] == SuiteMain.DONE) {
        return Optional.empty();
      }
      Files.writeString(folder.resolve("threads.txt"), host.threadDump());
      String otherwise =
          host.isRunning() ? "it hangs" : "it exits; " + host.lastException().orElse("");
      return Optional.of(simulation.problems().stream().findFirst().orElse(otherwise));
    }
  }

  private Program program(Path log) throws IOException {
    return new Program(
        workspace.classPath(),
        SuiteMain.class.getName(),
        List.of(workspace.selection().toString(), report.toString()),
        Map.of(),
        Map.of(),
        log);
  }

  /** Fails the method that ran with all its cases; or the class, if no method ran. */
  private void failRunningTest(String why) throws IOException {
    List<Outcome> all = Outcome.read(report);
    List<Outcome> running =
        all.stream()
            .filter(each -> each.status() == Status.BEGUN && !each.name().isEmpty())
            .toList();
    if (running.isEmpty()) {
      throw new IllegalStateException("JUnit itself fails in mode " + mode + ": " + why);
    }
    String name = running.get(running.size() - 1).name();
    Files.writeString(report, "");
    all.stream()
        .filter(each -> each.status() != Status.BEGUN)
        .forEach(each -> each.appendTo(report));
    running.stream()
        .filter(each -> each.name().equals(name))
        .forEach(each -> each.ended(Status.FAILED, why).appendTo(report));
  }
}
