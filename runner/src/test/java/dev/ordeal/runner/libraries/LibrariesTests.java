package dev.ordeal.runner.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.runner.libraries.Listed.When;
import dev.ordeal.runner.libraries.Outcome.Status;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Holds the simulated JVM against the tests of other people's libraries. A test that fails in some
 * {@link Mode} must be in {@code differences.txt}, or fail on a plain JVM too. {@code
 * -Dordeal.suites=avro,netty-testsuite-2} chooses cases by how their names begin.
 */
@Tag("java")
@Tag("nightly")
class LibrariesTests {
  /**
   * Runs a command with a loopback interface and no other, so that no test reaches another host.
   */
  private static final List<String> WITHOUT_NETWORK =
      List.of(
          "unshare",
          "--map-root-user",
          "--net",
          "sh",
          "-c",
          "ip link set lo up && exec \"$@\"",
          "-");

  private static final long LONGEST_MINUTES = 15;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  static Stream<Arguments> cases() {
    List<String> chosen = List.of(System.getProperty("ordeal.suites", "").split(",", -1));
    return Stream.of(Library.values())
        .flatMap(library ->
            IntStream.rangeClosed(1, library.parts())
                .filter(part -> chosen.stream().anyMatch((library + "-" + part)::startsWith))
                .mapToObj(part -> Arguments.of(library, part)));
  }

  @ParameterizedTest(name = "{0}-{1}")
  @MethodSource("cases")
  void what_passes_on_a_plain_jvm_passes_simulated_or_is_listed(Library library, int part)
      throws Exception {
    SimulatorJvm jvm = Needs.jdk25(SimulatorJvm::find);
    Needs.that(
        Prerequisite.NAMESPACES,
        withoutNetwork(List.of("true")).start().waitFor() == 0,
        "a network of its own needs unshare and ip");
    Workspace workspace = new Workspace(folder);
    workspace.install(library.jars().get(0), library.jars());
    List<String> classes = library.classes(part);
    List<Listed> listed =
        Listed.of(library).stream().filter(each -> each.isInOneOf(classes)).toList();
    Files.write(workspace.selection(), selection(classes, listed));

    List<String> output = simulate(jvm);
    Map<Mode, List<Outcome>> simulated = new TreeMap<>();
    for (Mode mode : Mode.values()) {
      simulated.put(mode, Outcome.read(workspace.report(mode)));
    }
    List<Failure> failures = failures(simulated);
    List<Failure> unlisted = failures.stream().filter(each -> !each.isIn(listed)).toList();
    List<Outcome> plain = onPlainJvm(jvm, workspace, unlisted);
    List<Failure> differences =
        unlisted.stream().filter(each -> each.differsFrom(plain, simulated)).toList();

    System.out.printf("%s-%s: %s%n", library, part, output);
    for (Mode mode : Mode.values()) {
      System.out.printf(
          "%s: %s pass, %s are listed, %s differ, %s do not pass on a plain JVM either%n",
          mode,
          simulated.get(mode).stream().filter(LibrariesTests::isPassedTest).count(),
          count(failures, mode) - count(unlisted, mode),
          count(differences, mode),
          count(unlisted, mode) - count(differences, mode));
    }
    assertThat(differences).as("what passes only on a plain JVM; see %s", folder).isEmpty();
    assertThat(simulated.get(Mode.FRESH)).anyMatch(LibrariesTests::isPassedTest);
    assertThat(output).noneMatch(line -> line.startsWith(SimulatedSuite.NOT_KEPT));
    assertThat(listed)
        .as("entries that are no longer needed")
        .allMatch(entry -> entry.when() == When.OMITTED || isNeeded(entry, failures));
    List<String> all = library.classes();
    assertThat(Listed.of(library)).as("entries for no class").allMatch(each -> each.isInOneOf(all));
  }

  /** A test, or a group of tests, that has not passed in a mode. */
  private record Failure(Mode mode, Outcome outcome) {
    boolean isIn(List<Listed> listed) {
      return listed.stream().anyMatch(entry -> entry.excuses(mode, outcome));
    }

    boolean differsFrom(List<Outcome> plain, Map<Mode, List<Outcome>> simulated) {
      return plain.stream()
          .filter(each -> outcome.contains(each.id()) && each.status() == Status.PASSED)
          .anyMatch(each -> !simulated.get(mode).contains(each));
    }

    @Override
    public String toString() {
      return "%n%s %s: %.200s".formatted(mode, outcome.name(), outcome.message());
    }
  }

  private static List<Failure> failures(Map<Mode, List<Outcome>> simulated) {
    List<Failure> failures = new ArrayList<>();
    simulated.forEach((mode, outcomes) ->
        outcomes.stream()
            .filter(each -> each.status() != Status.PASSED)
            .forEach(each -> failures.add(new Failure(mode, each))));
    return failures;
  }

  private static boolean isNeeded(Listed entry, List<Failure> failures) {
    return failures.stream()
        .anyMatch(each -> each.mode == entry.provingMode() && each.isIn(List.of(entry)));
  }

  private static long count(List<Failure> failures, Mode mode) {
    return failures.stream().filter(each -> each.mode == mode).count();
  }

  private static boolean isPassedTest(Outcome outcome) {
    return outcome.isTest() && outcome.status() == Status.PASSED;
  }

  private static List<String> selection(List<String> classes, List<Listed> listed) {
    List<String> omitted =
        listed.stream().filter(each -> each.when() == When.OMITTED).map(Listed::name).toList();
    return Stream.concat(
            classes.stream().filter(name -> !omitted.contains(SuiteMain.simpleName(name))),
            omitted.stream().map(name -> SuiteMain.WITHOUT + name))
        .toList();
  }

  private List<String> simulate(SimulatorJvm jvm) throws IOException, InterruptedException {
    Path log = folder.resolve("simulator.log");
    Process process =
        jvm.start(
            List.of(),
            SimulatedSuite.class,
            List.of(folder.toString()),
            streams -> streams.redirectErrorStream(true).redirectOutput(log.toFile()));
    await(process, 0, log);
    return Files.readAllLines(log);
  }

  /** Runs only what has failed, since the tests sleep for minutes in real time. */
  private List<Outcome> onPlainJvm(SimulatorJvm jvm, Workspace workspace, List<Failure> failures)
      throws IOException, InterruptedException {
    if (failures.isEmpty()) {
      return List.of();
    }
    Path own = workspace.createWorkingFolder(folder.resolve("plain"));
    List<String> ids =
        new ArrayList<>(failures.stream().map(each -> each.outcome.id()).distinct().toList());
    Files.readAllLines(workspace.selection()).stream()
        .filter(line -> line.startsWith(SuiteMain.WITHOUT))
        .forEach(ids::add);
    Path selection = Files.write(folder.resolve("plain-selection.txt"), ids);
    Path report = Files.createFile(folder.resolve("plain.txt"));
    List<String> command = new ArrayList<>(List.of(jvm.java().toString(), "-ea"));
    command.addAll(Workspace.OPENED);
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=" + own));
    command.addAll(List.of("-cp", workspace.classPathOption(), SuiteMain.class.getName()));
    command.addAll(List.of(selection.toString(), report.toString()));
    Path log = folder.resolve("plain.log");
    await(
        withoutNetwork(command).directory(own.toFile()).redirectOutput(log.toFile()).start(),
        SuiteMain.DONE,
        log);
    return Outcome.read(report);
  }

  private static ProcessBuilder withoutNetwork(List<String> command) {
    return new ProcessBuilder(Stream.concat(WITHOUT_NETWORK.stream(), command.stream()).toList())
        .redirectErrorStream(true);
  }

  private static void await(Process process, int exitCode, Path log) throws InterruptedException {
    try {
      assertThat(process.waitFor(LONGEST_MINUTES, TimeUnit.MINUTES)).as("see %s", log).isTrue();
      assertThat(process.exitValue()).as("see %s", log).isEqualTo(exitCode);
    } finally {
      process.destroyForcibly();
    }
  }
}
