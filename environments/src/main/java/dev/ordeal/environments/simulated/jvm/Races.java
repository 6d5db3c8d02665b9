package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.harness.target.OwnCode;
import dev.ordeal.harness.target.Target;
import dev.ordeal.simulator.race.RaceReport;
import dev.ordeal.simulator.race.Switch;
import dev.ordeal.simulator.race.Switcher;
import dev.ordeal.simulator.race.WatchedClasses;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The switches of a simulated world, and whether its trial looks for more. */
public record Races(Looking looking, List<Switch> switches) {
  public static final Races NONE = new Races(Looking.OFF, List.of());

  /** The name of the setting for {@link #looking}. */
  public static final String LOOKING = "races";

  /** The name of the setting that a scenario writes as lines. */
  public static final String SWITCHES = "switches";

  private static final List<String> TOOLS =
      Stream.concat(
              OwnCode.PACKAGES.stream(),
              Stream.of(
                  "org.junit.",
                  "org.opentest4j.",
                  "org.assertj.",
                  "org.hamcrest.",
                  "org.mockito.",
                  "net.bytebuddy.",
                  "org.jacoco.",
                  "org.slf4j.",
                  ".asm.",
                  ".cglib."))
          .toList();

  /** These would have most of the places of a cluster. */
  private static final List<String> TRANSPORT_AND_LOGS =
      List.of(".netty.", ".grpc.", ".protobuf.", ".logback.", ".log4j.", ".metrics.", ".jackson.");

  /** How a trial looks for races. */
  public enum Looking {
    OFF,
    /** It draws switches while it runs. */
    ON,
    /** It only reports the conflicts in the code of a test's project. */
    PROJECT,
    /** It only reports conflicts, also those in libraries. */
    LIBRARIES;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Returns a world that has just these switches. */
  public static Races replaying(List<Switch> switches) {
    return new Races(Looking.OFF, switches);
  }

  /**
   * Reads its two among the settings of a world.
   *
   * @throws IllegalArgumentException if one is wrong
   */
  public static Races of(Map<String, Object> settings) {
    Object word = settings.getOrDefault(LOOKING, Looking.OFF.toString());
    Object lines = settings.getOrDefault(SWITCHES, List.of());
    return new Races(
        Stream.of(Looking.values())
            .filter(each -> each.toString().equals(word))
            .findFirst()
            .orElseThrow(() ->
                new IllegalArgumentException("the setting 'races' must be on or off, not " + word)),
        (lines instanceof List<?> all ? all.stream() : Stream.of(lines))
            .map(line -> Switch.parse(String.valueOf(line)))
            .toList());
  }

  /** Returns both settings by name. */
  public Map<String, Object> settings() {
    return new TreeMap<>(
        Map.of(
            LOOKING,
            looking.toString(),
            SWITCHES,
            switches.stream().map(Switch::toString).toList()));
  }

  /** Returns the code of a test's project. */
  public static WatchedClasses ofProject(String organisation) {
    return new WatchedClasses(Optional.of(organisation), false, TOOLS);
  }

  /** Begins to switch the threads of a simulation that has no process yet. */
  Switcher begin(Target target, List<String> nodes, long seed) {
    Switcher.Mode mode =
        switch (looking) {
          case OFF -> Switcher.Mode.REPLAY;
          case ON -> Switcher.Mode.DRAW;
          case PROJECT, LIBRARIES -> Switcher.Mode.LEARN;
        };
    return Switcher.begin(
        StartsItsNodes.of(target).map(this::scope).orElseGet(() -> scope(nodes)),
        mode,
        switches,
        seed);
  }

  private Switcher.Scope scope(List<String> nodes) {
    WatchedClasses all =
        new WatchedClasses(
            Optional.empty(),
            true,
            Stream.concat(TOOLS.stream(), TRANSPORT_AND_LOGS.stream()).toList());
    return (host, hasClass) -> nodes.contains(host) && !equals(NONE) ? all : WatchedClasses.NONE;
  }

  /** The project is always watched, so that runs with and without switches share kept classes. */
  private Switcher.Scope scope(StartsItsNodes test) {
    WatchedClasses project = ofProject(test.organisation());
    boolean libraries =
        looking == Looking.LIBRARIES
            || looking == Looking.ON
            || !switches.stream()
                .flatMap(Switch::places)
                .allMatch(place -> project.isOwn(place.className()));
    return (host, hasClass) ->
        libraries && hasClass.test(test.testClass())
            ? new WatchedClasses(project.own(), true, TOOLS)
            : project;
  }

  /** Returns why a replay proves nothing: each switch that stopped no thread. */
  List<String> missed(RaceReport report) {
    List<Switch> landed = report.lines();
    return switches.stream()
        .filter(line -> looking == Looking.OFF && !landed.contains(line))
        .map(line -> "No thread stopped for '" + line + "': if the code has changed, search again.")
        .toList();
  }
}
