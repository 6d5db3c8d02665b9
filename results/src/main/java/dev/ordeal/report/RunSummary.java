package dev.ordeal.report;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A run as a list shows it, read from its small files alone. If a file is missing or damaged, some
 * texts are empty and {@code problems} names the reason.
 *
 * @param run the directory
 * @param state the verdict, or why there is none
 * @param reason the reason of the verdict
 * @param target the system under test, with its seeded bug
 * @param environment the environment of its nodes
 * @param workload the name of the workload
 * @param nemesis the injected faults
 * @param seed the random seed
 * @param checkerMillis the time that the checker took
 * @param figures the availability
 * @param lastWritten the last change of a file
 * @param problems the unreadable files and the reasons, in sentences
 */
public record RunSummary(
    RunDirectory run,
    RunState state,
    String reason,
    String target,
    String environment,
    String workload,
    String nemesis,
    String seed,
    OptionalLong checkerMillis,
    Optional<RunFigures> figures,
    Optional<Instant> lastWritten,
    List<String> problems) {

  /** Rejects missing parts, and copies the problems. */
  public RunSummary {
    Objects.requireNonNull(run, "run");
    Objects.requireNonNull(state, "state");
    problems = List.copyOf(problems);
  }

  /** Reads the summary of a run; a damaged file never causes an exception. */
  public static RunSummary read(RunDirectory run) {
    return run.isJepsens() ? JepsenSummary.read(run) : new SummaryReader(run).read();
  }

  /** Returns the name of the run in its store: {@code <trial name>/<UTC timestamp>}. */
  public String id() {
    return run.trialName() + "/" + run.path().getFileName();
  }
}
