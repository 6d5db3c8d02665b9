package dev.ordeal.junit.world;

import dev.ordeal.environments.simulated.jvm.TestBed;
import dev.ordeal.nemesis.ActionFault;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.FaultContext;
import dev.ordeal.nemesis.FaultInjection;
import dev.ordeal.nemesis.Faults;
import dev.ordeal.runner.walk.InjectionText;
import dev.ordeal.runner.walk.StepReader;
import dev.ordeal.runner.walk.StepText;
import dev.ordeal.runner.walk.Trigger;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.runner.walk.WalkStep.Scheduled;
import dev.ordeal.runner.walk.WalkText;
import dev.ordeal.workload.settings.Nearest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** A kind of fault that a test allows, by its word in a scenario. */
record TestFault(String word) {
  static final TestFault KILL = new TestFault("kill");
  static final TestFault PAUSE = new TestFault("pause");
  static final TestFault VANISH = new TestFault("vanish");
  static final TestFault RESET = new TestFault("reset");

  /** The faults that need only their victims. Any other chooses its own details. */
  static final List<String> STEPS =
      List.of("kill", "power", "pause", "cut", "reset", "delay", "slow-disk", "vanish", "shutdown");

  static final StepReader READER = new StepReader(Optional.empty(), Faults.load());

  static TestFault named(String word) {
    Stream<String> others =
        READER.faults().known().stream()
            .filter(each -> !(each instanceof ActionFault))
            .filter(each -> TestBed.capabilities().containsAll(each.needs()))
            .map(Fault::family)
            .filter(WalkText::isInjected);
    List<String> words = Stream.concat(STEPS.stream(), others).distinct().toList();
    if (!words.contains(word)) {
      throw new IllegalArgumentException(Nearest.unknown("fault", word, words));
    }
    return new TestFault(word);
  }

  /** Returns the kind of a line. */
  static TestFault of(Scheduled line) {
    return new TestFault(StepText.of(line.action()).split(" ", 2)[0]);
  }

  /** Returns the line of this fault; a reset has no length. */
  Scheduled at(Trigger trigger, List<String> victims, OptionalLong nanos, RandomGenerator random) {
    WalkStep action;
    if (STEPS.contains(word)) {
      action =
          READER.read(word + " " + String.join(" ", victims) + StepText.length(nanos)).action();
    } else {
      Fault family = READER.faults().family(word);
      FaultInjection chosen = family.choose(new FaultContext(victims, Map.of()), random);
      // Reading it back refuses a fault that no scenario could repeat.
      action = new WalkStep.Inject(family, READER.injection(InjectionText.of(chosen)));
    }
    return new Scheduled(Optional.of(trigger), action, nanos);
  }

  /**
   * Reads the line of a fault. It carries its own start and length, so shrinking can drop any one
   * alone.
   *
   * @throws IllegalArgumentException with one line that says what would be right
   */
  static Scheduled read(String line) {
    if (READER.read(line) instanceof Scheduled fault
        && (fault.nanos().isPresent() || fault.action() instanceof WalkStep.Reset)) {
      return fault;
    }
    throw new IllegalArgumentException(
        "expected a fault such as 'at 1.5s: kill shop1 for 2s' or 'at 1s: reset db', found '%s'"
            .formatted(line));
  }
}
