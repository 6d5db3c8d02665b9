package dev.ordeal.harness.cli;

import dev.ordeal.environments.RealStack;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialResult;
import dev.ordeal.harness.target.HostAccess;
import dev.ordeal.recovery.real.RealTrial;
import dev.ordeal.recovery.real.ScenarioRun;
import dev.ordeal.runner.registry.Registry;
import dev.ordeal.runner.scenario.Scenario;
import dev.ordeal.runner.scenario.ScenarioException;
import dev.ordeal.runner.scenario.ScenarioSource;
import dev.ordeal.runner.scenario.ScenarioTrial;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.search.Recheck;
import dev.ordeal.search.ScenarioFile;
import dev.ordeal.search.explorer.Heartbeat;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * {@code replay} and {@code recheck} of a stack's scenario, on Docker or Kubernetes, and without
 * the simulator.
 */
record StackReplay(Scenario scenario, PrintWriter out, PrintWriter err, boolean json) {
  /** Each takes minutes. */
  private static final int RECHECKS = 3;

  private static final int MOST_RECHECKS = 10;
  private static final double LUCK = 0.01;

  /**
   * Returns how many runs must pass, which is more if the scenario has failed only now and then.
   */
  static int rechecksOf(String text) {
    double passes =
        ScenarioFile.countIn(text)
            .map(count -> 1 - (double) count.failed() / count.runs())
            .orElse(0.0);
    return IntStream.range(RECHECKS, MOST_RECHECKS)
        .filter(runs -> Math.pow(passes, runs) < LUCK)
        .findFirst()
        .orElse(MOST_RECHECKS);
  }

  /** Returns the text of a scenario file, or of the scenario of a run. */
  static Optional<String> text(Path path, Optional<String> compose) throws IOException {
    Path file =
        Files.isDirectory(path)
            ? path.resolve(ScenarioTrial.STEPS)
            : path.toString().endsWith(".json") ? path.resolveSibling(ScenarioTrial.STEPS) : path;
    return Files.isRegularFile(file)
        ? Optional.of(ScenarioSource.read(file, compose))
        : Optional.empty();
  }

  static Scenario read(
      String text,
      Registry registry,
      Optional<HostAccess> host,
      SettingsOption settings,
      Path store)
      throws ScenarioException {
    boolean isOfPods = ScenarioSource.isOfPods(text);
    if (isOfPods != host.flatMap(HostAccess::context).isPresent()) {
      throw new IllegalArgumentException(
          isOfPods
              ? "it was recorded on Kubernetes, and a scenario chooses no cluster: add --context NAME"
              : "it is not a scenario of Kubernetes: leave out --context");
    }
    Scenario read =
        RealTrial.read(
            text,
            registry,
            host.orElseThrow(() ->
                new IllegalArgumentException(
                    "it was recorded on Docker, where containers can reach the network: add --on docker")));
    return read.with(settings.apply(read.plan().change().store(store)).plan());
  }

  String place() {
    return RealStack.of(scenario.plan().target()).orElseThrow().place();
  }

  private ScenarioRun.Ended run(Scenario steps) throws TrialException, IOException {
    try (Heartbeat heartbeat = Heartbeat.start("still starting the stack", err::println)) {
      return ScenarioRun.run(
          steps, err::println, activity -> heartbeat.setStatus("still " + activity));
    }
  }

  int replay() throws TrialException, IOException {
    ScenarioRun.Ended ended = run(scenario);
    TrialResult result =
        ended.run().orElseThrow(() -> new CommandFailure(ExitCode.UNKNOWN, ended.result().words()));
    TrialSummary summary = TrialSummary.of(result.plan(), result);
    out.print(json ? JsonLine.of(summary.json()) : summary.text());
    out.flush();
    return ExitCode.of(result.verdict().status());
  }

  /** Runs it until it fails. A pass needs a fault that takes effect, and tests that can fail. */
  int recheck(int runs) throws TrialException, IOException {
    WalkStep last = new WalkStep.FailSuite();
    Scenario checked =
        scenario.withSteps(
            Stream.concat(
                    scenario.steps().stream().filter(step -> !step.equals(last)), Stream.of(last))
                .toList());
    for (int count = 1; ; count++) {
      ScenarioRun.Ended ended = run(checked);
      if (ended.failure().isPresent()) {
        boolean isSame =
            scenario
                .expectedFailure()
                .map(expected -> expected.isShownBy(ended.failure().get()))
                .orElse(true);
        print(
            isSame ? Recheck.Answer.STILL_FAILS : Recheck.Answer.FAILS_IN_ANOTHER_WAY,
            count,
            ended.result().words(),
            ended);
        return ExitCode.INVALID;
      } else if (!ended.result().outcome().isPass() || !ended.tookEffect()) {
        print(
            Recheck.Answer.CANNOT_TELL,
            count,
            ended.result().outcome().isPass() ? "no fault took effect" : ended.result().words(),
            ended);
        return ExitCode.UNKNOWN;
      } else if (count == runs) {
        print(
            Recheck.Answer.FIXED,
            count,
            "0 of %s runs on %s fail now".formatted(runs, place()),
            ended);
        return ExitCode.VALID;
      }
    }
  }

  private void print(Recheck.Answer answer, int runs, String words, ScenarioRun.Ended last) {
    new RecheckOutput(
            answer,
            new Recheck.Count(answer == Recheck.Answer.STILL_FAILS ? 1 : 0, runs),
            Optional.empty(),
            answer == Recheck.Answer.FAILS_IN_ANOTHER_WAY ? 1 : 0,
            answer == Recheck.Answer.CANNOT_TELL ? 1 : 0,
            List.of(words),
            last.run().map(result -> result.run().report()))
        .print(out, json);
  }
}
