package dev.ordeal.junit.world;

import dev.ordeal.environments.simulated.jvm.ImageJava;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.runner.Course;
import dev.ordeal.runner.SimulatedTrial;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.walk.StepText;
import dev.ordeal.runner.walk.Trigger;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.runner.walker.ScheduledFaults;
import dev.ordeal.search.explorer.FreshBoots;
import dev.ordeal.simulator.race.Switch;
import dev.ordeal.targetapi.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What repeats a run of a test in JUnit, which knows the rest of its scenario.
 *
 * @param varied as in {@link TestTarget}
 */
record TestRecipe(
    long seed,
    List<String> varied,
    List<String> faults,
    List<Switch> switches,
    boolean keptDisks,
    ImageJava imageJava) {
  private static final String IMAGE_JAVA = ImageJava.SETTING + "=";
  private static final String KEPT_DISKS = "kept disks";
  private static final String NONE = "none";
  private static final String SET = "set ";

  /** Returns what a run did, with fresh boots. */
  static TestRecipe of(long seed, SimulatedTrial run) {
    return new TestRecipe(
        seed,
        TestOutcome.texts(run.history(), TestOutcome.SET),
        run.course().steps().stream().map(Course.Taken::line).toList(),
        run.course().races().lines(),
        false,
        ImageJava.OWN);
  }

  static TestRecipe of(Scenario scenario) {
    return new TestRecipe(
        scenario.plan().seed(),
        TargetAbilities.of(scenario.plan().target()).find(TestTarget.class).orElseThrow().varied(),
        scenario.steps().stream()
            .filter(WalkStep.Scheduled.class::isInstance)
            .map(StepText::of)
            .toList(),
        scenario.switches(),
        FreshBoots.hasKeptDisks(scenario.plan()),
        ImageJava.of(scenario.plan().environment()));
  }

  /**
   * Reads the value of {@code -Dordeal.faults}.
   *
   * @throws IllegalArgumentException with one line that says what would be right
   */
  static TestRecipe read(long seed, String text) {
    List<String> varied = new ArrayList<>();
    List<String> faults = new ArrayList<>();
    List<Switch> switches = new ArrayList<>();
    boolean keptDisks = false;
    ImageJava imageJava = ImageJava.OWN;
    for (String part : text.split(";", -1)) {
      String line = part.strip();
      if (line.matches(SET + RoleSettings.FORM)) {
        varied.add(line.substring(SET.length()));
      } else if (line.startsWith(Switch.WORD + " ")) {
        switches.add(Switch.parse(line));
      } else if (line.equals(KEPT_DISKS)) {
        keptDisks = true;
      } else if (line.startsWith(IMAGE_JAVA)) {
        imageJava = ImageJava.named(line.substring(IMAGE_JAVA.length()));
      } else if (!line.equals(NONE)) {
        faults.add(StepText.of(TestFault.read(line)));
      }
    }
    return new TestRecipe(seed, varied, faults, switches, keptDisks, imageJava);
  }

  TestRecipe plus(List<Switch> more) {
    return new TestRecipe(
        seed,
        varied,
        faults,
        Stream.concat(switches.stream(), more.stream()).distinct().toList(),
        keptDisks,
        imageJava);
  }

  String command(TestSearch.Request request) {
    String lines =
        Stream.of(
                Stream.of(KEPT_DISKS).filter(any -> keptDisks),
                Stream.of(IMAGE_JAVA + imageJava).filter(any -> imageJava != ImageJava.OWN),
                varied.stream().map(SET::concat),
                faults.stream(),
                switches.stream().map(Switch::toString))
            .flatMap(each -> each)
            .collect(Collectors.joining("; "));
    return "%s%s -D%s=%s%s"
        .formatted(
            request.datedCommand(seed),
            request.test().options(),
            TestSearch.FAULTS_PROPERTY,
            Shell.quoted(lines.isEmpty() ? NONE : lines),
            request.test().omitted());
  }

  /** Returns its scenario, whose target knows only the nodes that the faults name. */
  Scenario scenario(TestTarget test, TestSearch.Request request) {
    List<WalkStep> steps = new ArrayList<>();
    Set<String> nodes = new TreeSet<>();
    for (String line : faults) {
      WalkStep.Scheduled fault = TestFault.read(line);
      steps.add(fault);
      nodes.addAll(ScheduledFaults.victims(fault.action()));
      if (fault.trigger().orElse(null) instanceof Trigger.AtEvent at) {
        nodes.add(at.node());
      }
    }
    TestTarget target =
        new TestTarget(test.test(), test.classPath(), List.copyOf(nodes), varied, TestDraw.NONE);
    TrialPlan plan = FreshBoots.withKeptDisks(target.plan(request, seed), keptDisks);
    return new Scenario(
            plan.with(plan.environment().with(imageJava.setting())),
            List.of(),
            List.of(),
            Optional.empty())
        .withSteps(steps)
        .withSwitches(switches);
  }
}
