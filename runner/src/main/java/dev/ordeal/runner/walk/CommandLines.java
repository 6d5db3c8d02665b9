package dev.ordeal.runner.walk;

import dev.ordeal.harness.target.Judge;
import dev.ordeal.harness.target.ServicesTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.harness.target.TestCommandsTarget;
import dev.ordeal.harness.target.TestSuite;
import dev.ordeal.nemesis.ActionFault;
import dev.ordeal.runner.walk.TestCommand.Kind;
import dev.ordeal.workload.settings.Nearest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The lines of a scenario that run test commands, and the rules for their order. */
public final class CommandLines {
  static final String RUN = "run";
  static final String START = "start";
  static final String AWAIT = "await";
  static final String WATCH = "watch";
  static final String FAIL = "fail";

  private static final Pattern CHECK =
      Pattern.compile(
          "(await|fail) +tests|watch +tests(?: +(\\d{1,6}) +times +in +(\\S+)(?: +with +(\\d{1,6}) +items)?)?");

  private static final Pattern FORM = Pattern.compile("(\\w+) +([^ /]+) +([^/]+)/([^/]+)");

  private static final Pattern INTERRUPTION =
      Pattern.compile("\\S+ +(\\S+) +at +call +([1-9]\\d{0,5})");

  private CommandLines() {}

  static String of(WalkStep.Run step) {
    return String.join(
        " ", step.waits() ? RUN : START, step.command().container(), step.command().name());
  }

  static String of(WalkStep.OfSuite step) {
    if (step instanceof WalkStep.RunSuite run) {
      return (run.waits() ? RUN : START) + " tests";
    }
    if (step instanceof WalkStep.InterruptStart start) {
      return "%s %s at call %s"
          .formatted(WalkStep.InterruptStart.WORD, start.service(), start.call());
    }
    if (step instanceof WalkStep.Act act) {
      return WalkStep.Act.WORD + " " + act.name();
    }
    if (step instanceof WalkStep.RefuseHost host) {
      return WalkStep.RefuseHost.WORD + " " + host.address();
    }
    if (step instanceof WalkStep.JumpClocks jump) {
      return WalkStep.JumpClocks.WORD + " " + TimeText.of(jump.nanos());
    }
    if (step instanceof WalkStep.WatchSuite watch) {
      return WATCH
          + " tests"
          + (watch.equals(WalkStep.WatchSuite.USUAL)
              ? ""
              : " "
                  + watch.runs()
                  + " times in "
                  + TimeText.of(watch.nanos())
                  + (watch.items() == 0 ? "" : " with " + watch.items() + " items"));
    }
    return (step instanceof WalkStep.AwaitSuite ? AWAIT : FAIL) + " tests";
  }

  static WalkStep readCheck(String line) {
    Matcher form = CHECK.matcher(line);
    if (!form.matches()) {
      throw new IllegalArgumentException(
          "expected 'await tests', 'fail tests', 'watch tests' or 'watch tests 20 times in 60s', found '%s'"
              .formatted(line));
    }
    if (form.group(1) != null) {
      return form.group(1).equals(AWAIT) ? new WalkStep.AwaitSuite() : new WalkStep.FailSuite();
    }
    return form.group(2) == null
        ? WalkStep.WatchSuite.USUAL
        : new WalkStep.WatchSuite(
            Integer.parseInt(form.group(2)),
            TimeText.nanos(form.group(3)),
            form.group(4) == null ? 0 : Integer.parseInt(form.group(4)));
  }

  static WalkStep readInterruption(String line) {
    Matcher form = INTERRUPTION.matcher(line);
    if (!form.matches()) {
      throw new IllegalArgumentException(
          "expected a line such as 'interrupt-start api at call 24', found '%s'".formatted(line));
    }
    return new WalkStep.InterruptStart(form.group(1), Integer.parseInt(form.group(2)));
  }

  static WalkStep read(String line) {
    if (line.matches("\\w+ +tests")) {
      return new WalkStep.RunSuite(line.startsWith(RUN));
    }
    Matcher form = FORM.matcher(line);
    if (!form.matches()) {
      throw new IllegalArgumentException(
          "expected a service and a test command, as in 'run client main/parallel_driver_add', found '%s'"
              .formatted(line));
    }
    return new WalkStep.Run(
        new TestCommand(form.group(2), form.group(3), form.group(4)), form.group(1).equals(RUN));
  }

  /** Returns the commands of these steps, in order. */
  public static List<TestCommand> commands(List<WalkStep> steps) {
    return steps.stream()
        .flatMap(
            step -> step instanceof WalkStep.Run run ? Stream.of(run.command()) : Stream.empty())
        .toList();
  }

  /** Returns why a step cannot follow these, in a scenario of this target. */
  public static Optional<String> refusal(Target target, List<WalkStep> before, WalkStep step) {
    boolean hasPods =
        TargetAbilities.of(target)
            .find(ServicesTarget.class)
            .filter(ServicesTarget::hasPods)
            .isPresent();
    boolean isOfPods = step instanceof WalkStep.OfPods;
    boolean fitsAnyStack =
        step instanceof WalkStep.Wait
            || step instanceof WalkStep.Back
            || (step instanceof WalkStep.OfSuite
                && !(step instanceof WalkStep.OfCalls || step instanceof WalkStep.RefuseHost));
    if (isOfPods != hasPods && !fitsAnyStack) {
      return Optional.of(
          hasPods
              ? "the faults of pods are kill-container, evict, roll-out and scale-down"
              : "this step needs a stack of pods: for a Compose file, write 'kill' or 'recreate'");
    }
    if (step instanceof WalkStep.Move
        && !ServicesTarget.servicesOf(target).stream()
            .filter(each -> !each.hasFixedAddress())
            .flatMap(each -> each.nodes().stream())
            .toList()
            .containsAll(step.nodes())) {
      return Optional.of(
          "only a service of a Compose file can move, and not one with 'ipv4_address'");
    }
    if (step instanceof WalkStep.Act act
        && TestSuite.of(target)
            .filter(suite -> !suite.actions().containsKey(act.name()))
            .isPresent()) {
      return Optional.of(
          "this step needs the setting %s in the line 'stack'"
              .formatted(ActionFault.word(act.name())));
    }
    if (step instanceof WalkStep.LearnStart start
        && ServicesTarget.nodesOf(target, start.service()).isEmpty()) {
      return Optional.of(
          Nearest.unknown(
              "service",
              start.service(),
              ServicesTarget.servicesOf(target).stream()
                  .map(ServicesTarget.Service::name)
                  .toList()));
    }
    if (step instanceof WalkStep.AtCall broken) {
      List<String> names =
          ServicesTarget.servicesOf(target).stream().map(ServicesTarget.Service::name).toList();
      for (String each : List.of(broken.call().caller(), broken.call().dependency())) {
        if (!names.contains(each)) {
          return Optional.of(Nearest.unknown("service", each, names));
        }
      }
    }
    if (step instanceof WalkStep.BreakCall && step.startsStack() && !before.isEmpty()) {
      return Optional.of(
          "a call 'on a fresh stack' starts the stack, so it must be the first step");
    }
    if (step instanceof WalkStep.InterruptStart start && Judge.of(target) == Judge.TESTS) {
      List<String> names =
          ServicesTarget.withJobs(target).stream()
              .filter(each -> !each.dependencies().isEmpty())
              .map(ServicesTarget.Service::name)
              .toList();
      if (!names.contains(start.service())) {
        return Optional.of(Nearest.unknown("service with depends_on", start.service(), names));
      }
      if (!before.isEmpty()) {
        return Optional.of("'interrupt-start' starts the stack, so it must be the first step");
      }
    }
    boolean hasServices = !ServicesTarget.servicesOf(target).isEmpty();
    if (step instanceof WalkStep.Recreate && !hasServices) {
      return Optional.of("only a service of a Compose file can get a new container");
    }
    if (hasServices
        && step instanceof WalkStep.Operate operate
        && operate.procedure() == WalkStep.Procedure.REPLACE) {
      return Optional.of(
          "'replace' changes the members of a cluster: for a new container, write 'recreate'");
    }
    if (before.contains(new WalkStep.FailSuite())) {
      return Optional.of("'fail tests' ends the trial, so it must be the last step");
    }
    Judge judge = Judge.of(target);
    if (judge == Judge.TESTS && step instanceof WalkStep.Run) {
      return Optional.of("with the setting 'tests', write 'run tests' or 'start tests'");
    }
    if (judge != Judge.TESTS && step instanceof WalkStep.OfSuite) {
      return Optional.of("this step needs the setting 'tests' in the line 'target'");
    }
    if (judge.hasClients()) {
      return step instanceof WalkStep.Run || step.needsContainers()
          ? Optional.of("this step needs the target " + TestCommandsTarget.NAME)
          : Optional.empty();
    }
    if (step.isOfClients() || step instanceof WalkStep.PauseClients) {
      return Optional.of("test commands take the place of clients: use 'run' or 'start'");
    }
    return commands(before).stream()
        .flatMap(earlier -> conflict(earlier, step).stream())
        .findFirst();
  }

  private static Optional<String> conflict(TestCommand earlier, WalkStep step) {
    if (earlier.kind().isLast()) {
      return Optional.of(earlier.name() + " ends the trial, so it must be the last step");
    }
    if (!(step instanceof WalkStep.Run run)) {
      return Optional.empty();
    }
    List<Kind> both = List.of(earlier.kind(), run.command().kind());
    if (!run.command().template().equals(earlier.template())) {
      return Optional.of(
          "all commands must be of one template, here '%s'".formatted(earlier.template()));
    }
    if (run.command().kind() == Kind.FIRST) {
      return Optional.of("a first_ command must come before all others");
    }
    return both.contains(Kind.SINGLETON_DRIVER) && both.stream().allMatch(Kind::isDriver)
        ? Optional.of("a singleton_driver_ command must be the only driver")
        : Optional.empty();
  }

  /** Returns some steps of a walk, between the commands that set that walk up and check it. */
  public static List<WalkStep> withFirstAndLast(List<WalkStep> some, List<WalkStep> walk) {
    List<WalkStep> steps = new ArrayList<>(some);
    for (WalkStep step : walk) {
      if (step instanceof WalkStep.Run run && !run.command().kind().runsUnderFaults()) {
        steps.remove(step);
        steps.add(run.command().kind().isLast() ? steps.size() : 0, step);
      }
    }
    return steps;
  }
}
