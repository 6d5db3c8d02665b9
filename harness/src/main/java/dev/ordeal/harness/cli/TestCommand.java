package dev.ordeal.harness.cli;

import dev.ordeal.check.Verdict;
import dev.ordeal.environments.Environment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.compose.ComposeTarget;
import dev.ordeal.environments.docker.DockerEnvironment;
import dev.ordeal.environments.docker.cluster.BaseImage;
import dev.ordeal.environments.docker.compose.ComposeFiles;
import dev.ordeal.environments.docker.compose.ResolvedCompose;
import dev.ordeal.environments.docker.compose.TestServices;
import dev.ordeal.harness.OnViolation;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.target.ChosenImage;
import dev.ordeal.harness.target.ImageTarget;
import dev.ordeal.harness.target.Judge;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.harness.target.TestCommandsTarget;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.registry.UserClassPath;
import dev.ordeal.targetapi.shell.Shell;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ordeal test}: one trial, from plan to report. */
@Command(
    name = "test",
    mixinStandardHelpOptions = true,
    description = "Run one trial: launch a cluster, inject faults under load, judge the history.",
    sortOptions = false,
    footer = {
      "",
      "FAULTS: partition, kill, pause, delay, loss, duplicate, reorder, corrupt, disk, clock,"
          + " restarts, shutdown, program, power, leave, wipe, reset, action; all; none.",
      "One variant each after a colon, as in kill:leader; `ordeal list faults` has them.",
      "At a chosen time: kill:leader@5s+10s begins after 5 s and lasts 10 s.",
      "",
      "Examples:",
      "  ordeal test --on sim --target zookeeper --set version=3.9.3 --seed 7",
      "  ordeal test --on docker --target redis --workload set --nemesis partition:leader",
      "  ordeal test --node ./my-node -w broadcast --node-count 5 --time-limit 20 --rate 10"
    })
final class TestCommand implements Callable<Integer> {
  @Mixin private SettingsOption settings;

  @Mixin private ClassPathOption classPath;

  @Mixin private StoreOption store;

  @Mixin private MaelstromOptions maelstrom;

  @Option(names = "--json", order = 111, description = "Print one JSON object instead of text.")
  private boolean json;

  /** What `--on-violation` does. */
  private enum Ending {
    stop,
    keep
  }

  @Option(
      names = "--on-violation",
      order = 112,
      paramLabel = "stop|keep",
      description =
          "Check while the trial runs, and stop it at the first wrong answer; keep also leaves the"
              + " nodes running until you press Enter.")
  private Ending onViolation;

  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  /** Returns the command with all options of a trial. */
  static CommandLine commandLine() {
    CommandLine command = new CommandLine(new TestCommand());
    TrialArguments.addTo(command.getCommandSpec());
    return command;
  }

  @Override
  public Integer call() {
    PrintWriter out = spec.commandLine().getOut();
    PrintWriter err = spec.commandLine().getErr();
    TrialPlan plan = plan(json ? err : out);
    TrialListener listener = json ? TrialListener.NONE : ProgressLine.on(out);
    try {
      TrialResult result =
          onViolation == null
              ? Trial.run(plan, listener)
              : Trial.run(plan, onViolation(plan, json ? err : out), listener);
      TrialSummary summary = TrialSummary.of(plan, result);
      out.print(json ? JsonLine.of(summary.json()) : summary.text());
      if (!json && result.verdict().status() != Verdict.Status.INVALID) {
        hintAtExplore(out);
      }
      out.flush();
      return ExitCode.of(result.verdict().status());
    } catch (TrialException e) {
      throw new CommandFailure(ExitCode.of(e.kind()), e.getMessage(), e);
    }
  }

  private OnViolation onViolation(TrialPlan plan, PrintWriter out) {
    if (plan.environment().name().equals("sim")) {
      throw new CommandFailure(
          ExitCode.BAD_ARGUMENTS,
          "--on-violation needs real nodes: a simulated trial can be repeated exactly");
    }
    if (onViolation == Ending.stop
        && !plan.workload().draw(plan.seed()).checker().judgesBeginnings()) {
      throw new CommandFailure(
          ExitCode.BAD_ARGUMENTS,
          "--on-violation stop has no effect on the workload "
              + plan.workload().name()
              + ", which is judged by what it reads at the end; keep works");
    }
    return onViolation == Ending.keep ? new KeptCluster(out, System.in) : (reason, access) -> {};
  }

  /** One seed rarely shows a planted bug. */
  private void hintAtExplore(PrintWriter out) {
    String bug = TrialArguments.given(spec, "plant");
    if (bug != null) {
      String target = TrialArguments.given(spec, "target");
      out.printf(
          "the planted bug %s did not show in this trial; try %s%s%n",
          bug,
          target == null
              ? Shell.ordeal("explore", "--plant", bug)
              : Shell.ordeal("explore", "--target", target, "--plant", bug),
          UserClassPath.option());
    }
  }

  private TrialPlan plan(PrintWriter notes) {
    Registry registry = classPath.registry();
    checkCompose();
    boolean onDocker = anyGiven("engines", "compose", "project", "services", "share");
    try {
      Trial trial =
          Trial.named("trial")
              .target(registry.target(anyGiven("compose") ? TestCommandsTarget.NAME : "paxos"))
              .on(registry.environment(onDocker ? "docker" : "sim"))
              .seed(new SplittableRandom().nextInt(1, Integer.MAX_VALUE))
              .store(store.path());
      if (TrialArguments.given(spec, "node") != null) {
        trial = maelstrom.defaults(trial, registry);
      }
      TrialPlan plan =
          maelstrom
              .apply(
                  settings.apply(
                      maelstrom.workloadDefaults(
                          TrialArguments.apply(spec, trial, registry), spec)),
                  spec)
              .plan();
      if (!Judge.of(plan.target()).hasClients()
          && plan.environment().settings().containsKey(DockerEnvironment.COMPOSE)
          && !(anyGiven("target") && anyGiven("services"))) {
        plan = sparingTests(plan, notes);
      }
      boolean onSim = anyGiven("twice", "date");
      if (TrialArguments.given(spec, "on") == null && !onDocker && !onSim) {
        plan = plan.with(environment(plan.target(), registry, notes));
      }
      // A cluster that does not start has no verdict to carry these notes.
      ComposeTarget.of(plan.target())
          .ifPresent(compose ->
              compose
                  .simulation()
                  .snapshot()
                  .notes()
                  .forEach(note -> notes.println("warning: " + note)));
      notes.flush();
      return TrialArguments.given(spec, "name") == null
          ? plan.change().name(plan.workload().name()).plan()
          : plan;
    } catch (IllegalArgumentException e) {
      throw new CommandFailure(ExitCode.BAD_ARGUMENTS, e.getMessage(), e);
    }
  }

  /** Checks that there are test commands, and by default leaves their services out of the nodes. */
  private TrialPlan sparingTests(TrialPlan plan, PrintWriter notes) {
    try {
      ResolvedCompose compose =
          ResolvedCompose.of(ComposeFiles.parse(TrialArguments.given(spec, "compose")));
      notes.println("looking for test commands in the images");
      notes.flush();
      List<String> nodes = TestServices.usualNodes(compose.stack(), compose.imagesForDocker()::get);
      if (anyGiven("services")) {
        return plan;
      }
      notes.println(
          "taking --services " + String.join(",", nodes) + "; leave out any that ends by itself");
      return plan.change()
          .environmentSettings(Map.of(DockerEnvironment.SERVICES, String.join(",", nodes)))
          .plan();
    } catch (EnvironmentException e) {
      throw new CommandFailure(ExitCode.of(TrialException.of(e).kind()), e.getMessage(), e);
    }
  }

  private boolean anyGiven(String... options) {
    return Stream.of(options).anyMatch(option -> TrialArguments.given(spec, option) != null);
  }

  private void checkCompose() {
    for (String option : List.of("compose", "project")) {
      if (TrialArguments.given(spec, option) != null) {
        String on = TrialArguments.given(spec, "on");
        List<String> possible =
            option.equals("compose") ? List.of("docker", "sim") : List.of("docker");
        if (on != null && !possible.contains(on)) {
          throw new CommandFailure(
              ExitCode.BAD_ARGUMENTS,
              "--"
                  + option
                  + " runs on "
                  + String.join(" or ", possible)
                  + ": leave out --on "
                  + on);
        }
        if (option.equals("project") && !anyGiven("target")) {
          throw new CommandFailure(
              ExitCode.BAD_ARGUMENTS,
              "--%s needs --target, whose client tests the services: one of `%s`, or a file of `%s`"
                  .formatted(option, Shell.ordeal("list", "targets"), Shell.ordeal("init")));
        }
      }
    }
  }

  private static Environment environment(Target system, Registry registry, PrintWriter notes) {
    if (system.messageProgram().isPresent()) {
      return forMessages(system, registry, notes);
    }
    Environment docker = registry.environment("docker");
    try {
      docker.check(system);
      if (isSameWithoutContainers(system)) {
        BaseImage.require(system, (phase, detail) -> notes.println(phase));
      }
      notes.println("on docker, since it is running");
      return docker;
    } catch (EnvironmentException e) {
      notes.println("on local: " + e.getMessage());
      return registry.environment("local");
    }
  }

  /** Local processes must not stand in for an image that the user has named. */
  private static boolean isSameWithoutContainers(Target system) {
    return system.worlds().contains(NodeView.World.LOCAL)
        && ChosenImage.name(system.settings()).isEmpty()
        && TargetAbilities.of(system)
            .find(ImageTarget.class)
            .flatMap(ImageTarget::nodeImage)
            .isEmpty();
  }

  /** A simulated trial is quick and can be repeated exactly, but not every machine can run it. */
  private static Environment forMessages(Target system, Registry registry, PrintWriter notes) {
    Environment simulation = registry.environment("sim");
    try {
      simulation.check(system);
      return simulation;
    } catch (EnvironmentException e) {
      notes.println("on local: " + e.getMessage());
      return registry.environment("local");
    }
  }
}
