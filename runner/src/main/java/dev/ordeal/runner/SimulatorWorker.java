package dev.ordeal.runner;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.runner.WorkerChannel.Message;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.simulator.race.Switch;
import dev.ordeal.targetapi.installed.SharedFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Another JVM, which simulates Java programs for this one; {@link WorkerMain} runs there. It starts
 * at the first request, and again if its container lacks files.
 */
final class SimulatorWorker implements AutoCloseable {

  /** The exit code with which the simulator ends its JVM if a thread never gives way. */
  private static final int HUNG = 255;

  private final List<String> options;
  private final String classPath = SimulatorJvm.classPath();
  private WorkerProcess process;
  private boolean usedUp;

  SimulatorWorker(List<String> options) {
    this.options = options;
    this.process = new WorkerProcess(options);
  }

  /**
   * Sends a request and waits for the answer.
   *
   * @param listener hears in the calling thread what happens meanwhile
   * @throws TrialException if the trial gives up, or the JVM ends or does not start
   */
  <T extends Message> T call(Message request, Class<T> answer, TrialListener listener)
      throws TrialException {
    boolean usable = false;
    try {
      Optional<Path> written = writtenBy(request);
      written.ifPresent(SharedFiles::willStoreIn);
      if (written.isPresent() && process.cannotWrite(written.get())) {
        replace();
      }
      process.channel().send(request);
      Message last = process.channel().receive();
      while (last instanceof WorkerChannel.Need || tell(last, listener)) {
        if (last instanceof WorkerChannel.Need need) {
          supply(need, request);
        }
        last = process.channel().receive();
      }
      if (last instanceof WorkerChannel.Failed failed) {
        usable = !failed.broken();
        throw StartSwitches.within(failed.kind(), failed.message(), failed.switches());
      }
      usable = true;
      return answer.cast(last);
    } catch (IOException e) {
      throw process.lost(e);
    } catch (EnvironmentException e) {
      throw TrialException.of(e);
    } finally {
      if (!usable) {
        close();
      }
    }
  }

  /** Returns the existing folder below which a request leaves logs. */
  private static Optional<Path> writtenBy(Message request) {
    if (request instanceof WorkerChannel.Search search) {
      return Optional.ofNullable(Path.of(search.trial().inspection().folder()).getParent());
    }
    return request instanceof WorkerChannel.Run run
        ? Optional.of(Path.of(run.directory()))
        : Optional.empty();
  }

  private boolean tell(Message message, TrialListener listener) {
    switch (message) {
      case WorkerChannel.Progressed each -> listener.progress(each.progress());
      case WorkerChannel.Said each -> listener.said(each.line());
      case WorkerChannel.Began each -> listener.began(each.environmentNanos());
      case WorkerChannel.UsedUp _ -> usedUp = true;
      default -> {
        return false;
      }
    }
    return true;
  }

  /** A running container gets no further mounts, so the request may begin again in a new one. */
  private void supply(WorkerChannel.Need need, Message request)
      throws IOException, EnvironmentException, TrialException {
    Message answer = WorkerNeeds.supply(need);
    List<Path> files =
        answer instanceof WorkerChannel.Supplied supplied ? WorkerNeeds.paths(supplied) : List.of();
    SharedFiles.willRead(files);
    if (process.lacks(files)) {
      replace();
      process.channel().send(request);
    } else {
      process.channel().send(answer);
    }
  }

  private void replace() {
    process.close();
    process = new WorkerProcess(options);
    usedUp = false;
  }

  boolean hasHung() {
    return process.hasEndedWith(HUNG);
  }

  boolean isStuckAfterSwitch() {
    return process.hasEndedWith(Switch.EXIT_STUCK);
  }

  /** Returns whether a library has been added to this JVM's class path since it was created. */
  boolean lacksLibraries() {
    return !classPath.equals(SimulatorJvm.classPath());
  }

  /** Returns whether it runs, and has memory for more trials. */
  boolean canServe() {
    return process.isAlive() && !usedUp;
  }

  /** Ends the JVM and waits for that. */
  @Override
  public void close() {
    process.close();
  }
}
