package dev.ordeal.environments.simulated.machine;

import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.nemesis.Skew;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Injects clock faults, and measures them against simulated time. */
final class ClockFaults {
  private static final long SAMPLE_NANOS = 5_000_000L;

  /** One second: enough for several periods of the slowest strobe. */
  private static final int SAMPLES = 200;

  private static final long MILLION = 1_000_000;
  private static final double MILLIS = 1_000_000;

  /** More than the normal drift of clocks, and less than any injected fault. */
  private static final double NORMAL_PER_MILLION = 10_000;

  /** Samples of one clock; rates are in millionths too fast. */
  private static final class Reading {
    private final int boot;
    private final long begin;
    private final long began;
    private long last;
    private long lastAt;
    private double slowest = Double.MAX_VALUE;
    private double fastest = -Double.MAX_VALUE;

    private Reading(int boot, long clock, long at) {
      this.boot = boot;
      this.begin = clock;
      this.began = at;
      this.last = clock;
      this.lastAt = at;
    }

    private void sample(long clock, long at) {
      double rate = ((double) (clock - last) / (at - lastAt) - 1) * MILLION;
      slowest = Math.min(slowest, rate);
      fastest = Math.max(fastest, rate);
      last = clock;
      lastAt = at;
    }

    /** Returns by how much the clock got ahead of simulated time. */
    private long ahead() {
      return last - begin - (lastAt - began);
    }

    private double rate() {
      return (double) ahead() / (lastAt - began) * MILLION;
    }

    private String words() {
      return String.format(
          Locale.ROOT,
          "its clock went %.1f ms while %.1f ms passed, at 5 ms between %.2f and %.2f times"
              + " the right speed",
          (last - begin) / MILLIS,
          (lastAt - began) / MILLIS,
          1 + slowest / MILLION,
          1 + fastest / MILLION);
    }
  }

  private final MachineWorld world;
  private final MachineObserver<?> observer;

  /** By node, the number of the strobe that is in force there. */
  private final Map<String, Long> strobing = new TreeMap<>();

  private long strobes;

  public ClockFaults(MachineWorld world, MachineObserver<?> observer) {
    this.world = world;
    this.observer = observer;
  }

  public CompletionStage<Evidence> skew(Skew skew) {
    world.note("skew " + skew.kind().word(), String.valueOf(skew.toJson()), 0);
    if (skew.kind() == Skew.Kind.WALL) {
      return shiftWallClocks(skew, skew.nanos());
    }
    Map<String, Reading> readings = read(skew.nodes());
    for (Machine machine : observer.chosen(skew.nodes())) {
      switch (skew.kind()) {
        case JUMP -> machine.jumpClock(skew.nanos());
        case DRIFT -> machine.skewClock(skew.ratePerMillion());
        case STROBE -> {
          strobing.put(machine.name(), ++strobes);
          strobe(machine, strobes, skew.nanos(), true);
        }
        case WALL -> throw new IllegalStateException("the time of day is no monotonic clock");
      }
    }
    return watch(readings, skew.nodes(), reading -> isFaulty(skew, reading));
  }

  public CompletionStage<Evidence> steady(Skew skew) {
    world.note("steady", String.valueOf(skew.nodes()), 0);
    if (skew.kind() == Skew.Kind.WALL) {
      return shiftWallClocks(skew, 0);
    }
    for (Machine machine : observer.chosen(skew.nodes())) {
      strobing.remove(machine.name());
      machine.skewClock(0);
    }
    return watch(
        read(skew.nodes()),
        skew.nodes(),
        reading -> isNormal(reading.slowest) && isNormal(reading.fastest));
  }

  /** Sets the time of day, and reads it before and after. */
  private CompletionStage<Evidence> shiftWallClocks(Skew skew, long nanos) {
    return CompletableFuture.completedFuture(
        observer.evidence(
            skew.nodes(),
            machine -> {
              long before = machine.wallMillis();
              machine.shiftWallClock(nanos);
              long moved = machine.wallMillis() - before;
              return new Effect(
                  moved == 0 && nanos != 0 ? Status.REFUSED : Status.INSTALLED,
                  "its time of day moved by " + moved + " ms");
            }));
  }

  private void strobe(Machine machine, long number, long nanos, boolean stopped) {
    Long inForce = strobing.get(machine.name());
    if (inForce != null && inForce == number) {
      machine.skewClock(stopped ? -MILLION : MILLION);
      world.after(nanos, () -> strobe(machine, number, nanos, !stopped));
    }
  }

  private static boolean isFaulty(Skew skew, Reading reading) {
    return switch (skew.kind()) {
      case JUMP -> reading.ahead() > skew.nanos() / 2;
      case DRIFT -> Math.abs(reading.rate() - skew.ratePerMillion()) < NORMAL_PER_MILLION;
      case STROBE -> !isNormal(reading.slowest) && !isNormal(reading.fastest);
      case WALL -> throw new IllegalStateException("the time of day is observed at once");
    };
  }

  private static boolean isNormal(double perMillion) {
    return Math.abs(perMillion) < NORMAL_PER_MILLION;
  }

  private Map<String, Reading> read(List<String> nodes) {
    Map<String, Reading> readings = new TreeMap<>();
    for (Machine machine : observer.chosen(nodes)) {
      readings.put(machine.name(), new Reading(machine.starts(), machine.nanoTime(), world.now()));
    }
    return readings;
  }

  private interface Judge {
    boolean asWanted(Reading reading);
  }

  private CompletionStage<Evidence> watch(
      Map<String, Reading> readings, List<String> nodes, Judge judge) {
    CompletableFuture<Evidence> seen = new CompletableFuture<>();
    for (int sample = 1; sample <= SAMPLES; sample++) {
      world.after(sample * SAMPLE_NANOS, () -> sample(readings, nodes));
    }
    world.after(
        SAMPLES * SAMPLE_NANOS,
        () ->
            seen.complete(
                observer.evidence(
                    nodes, machine -> effect(machine, readings.get(machine.name()), judge))));
    return seen;
  }

  private void sample(Map<String, Reading> readings, List<String> nodes) {
    for (Machine machine : observer.chosen(nodes)) {
      Reading reading = readings.get(machine.name());
      if (reading.boot == machine.starts()) {
        reading.sample(machine.nanoTime(), world.now());
      }
    }
  }

  private static Effect effect(Machine machine, Reading reading, Judge judge) {
    if (reading.boot != machine.starts()) {
      return new Effect(Status.UNOBSERVED, "its machine was restarted during the observation");
    }
    return new Effect(judge.asWanted(reading) ? Status.INSTALLED : Status.REFUSED, reading.words());
  }
}
