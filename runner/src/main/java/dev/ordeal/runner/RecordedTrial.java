package dev.ordeal.runner;

import dev.ordeal.environments.ClusterPlan;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.HistoryWriter;
import dev.ordeal.history.JsonlHistory;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Only the recording part of a trial: launch, drive clients and nemesis, record, tear down. It runs
 * no checker, writes no report and leaves the run store alone, so it measures how many operations
 * the harness can drive.
 *
 * @param invoked how many operations clients invoked
 * @param completed how many of them completed, with any outcome
 */
public record RecordedTrial(long invoked, long completed) {

  /** Counts the events on their way to the file. */
  private static final class Counted implements HistoryWriter {
    private final HistoryWriter file;
    private long invoked;
    private long completed;

    private Counted(HistoryWriter file) {
      this.file = file;
    }

    @Override
    public void append(Event event) throws IOException {
      file.append(event);
      if (event.type() == EventType.INVOKE && !event.isNemesis()) {
        invoked++;
      } else if (!event.isNemesis()) {
        completed++;
      }
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }

  /**
   * Runs the plan in the calling thread, as {@link Trial} would.
   *
   * @param history where it is recorded, a file that is not there yet
   * @throws TrialException if the trial cannot run or gives up
   */
  public static RecordedTrial of(TrialPlan plan, Path history) throws TrialException {
    ClusterPlan cluster = plan.cluster("recording-" + ProcessHandle.current().pid());
    try (HistoryWriter file = JsonlHistory.writer(history);
        Deployment deployment = plan.environment().launch(plan.target(), cluster)) {
      Counted counted = new Counted(file);
      RunLoop.run(plan, TrialScript.of(plan), deployment, counted, TrialListener.NONE, ready -> {});
      return new RecordedTrial(counted.invoked, counted.completed);
    } catch (EnvironmentException e) {
      throw TrialException.of(e);
    } catch (IOException e) {
      throw new TrialException(
          TrialException.Kind.FAILED, "cannot write " + history + ": " + e.getMessage(), e);
    }
  }
}
