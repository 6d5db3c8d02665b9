package dev.ordeal.environments.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.environments.Threads;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.environments.stdio.NodeProgram;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.report.log.ProcessMark;
import dev.ordeal.targetapi.installed.ProcessTree;
import dev.ordeal.targetapi.log.Log;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The processes of one node, with pipes for standard input and output. One thread writes and
 * another one reads, so that a process that does not read its input cannot block the trial.
 */
final class PipeProgram implements NodeProgram {
  private static final Log LOG = Log.of(PipeProgram.class);

  /** Ends the thread that writes. */
  private static final String END = new String("end");

  private final String node;
  private final List<String> command;
  private final Path directory;
  private final Map<String, String> tags;
  private final NodeLog log;
  private final Executor loop;
  private volatile Process process;

  /** Whether the present process is ended by {@link #kill}. */
  private AtomicBoolean killed = new AtomicBoolean();

  private BlockingQueue<String> input = new LinkedBlockingQueue<>();

  /**
   * Prepares a node without starting it.
   *
   * @param tags environment variables that identify its processes as ours
   * @param loop runs what listeners are told
   */
  PipeProgram(
      String node, List<String> command, Path directory, Map<String, String> tags, Executor loop) {
    this.node = node;
    this.command = command;
    this.directory = directory;
    this.tags = tags;
    this.log = new NodeLog(directory);
    this.loop = loop;
  }

  String node() {
    return node;
  }

  long pid() {
    return process.pid();
  }

  @Override
  public void start(Listener listener) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(directory.resolve(WorkDirectory.DATA).toFile())
            .redirectError(ProcessBuilder.Redirect.appendTo(log.file().toFile()));
    builder.environment().putAll(tags);
    log.markStart(node);
    Process started = builder.start();
    process = started;
    AtomicBoolean ownKill = new AtomicBoolean();
    killed = ownKill;
    BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    input = lines;
    Threads.startDaemon("ordeal-stdin-" + node, () -> feed(started, lines));
    Threads.startDaemon("ordeal-stdout-" + node, () -> listen(started, ownKill, listener));
  }

  @SuppressWarnings("ReferenceEquality") // No message is the same object as END.
  private void feed(Process to, BlockingQueue<String> lines) {
    try (BufferedWriter writer =
        new BufferedWriter(new OutputStreamWriter(to.getOutputStream(), UTF_8))) {
      for (String line = lines.take(); line != END; line = lines.take()) {
        writer.write(line);
        writer.write('\n');
        if (lines.isEmpty()) {
          writer.flush();
        }
      }
    } catch (IOException e) {
      LOG.debug("{} has closed its standard input", node, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void listen(Process from, AtomicBoolean isKilled, Listener listener) {
    try (BufferedReader reader =
        new BufferedReader(new InputStreamReader(from.getInputStream(), UTF_8))) {
      for (String line = reader.readLine(); line != null; line = reader.readLine()) {
        String written = line;
        loop.execute(() -> listener.wrote(written));
      }
    } catch (IOException e) {
      LOG.debug("the standard output of {} has ended", node, e);
    }
    try {
      int code = from.waitFor();
      if (!isKilled.get()) {
        String how = "exit code " + code + ": " + log.lastLine();
        log.mark(ProcessMark.localExit(node, code));
        loop.execute(() -> listener.ended(how));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void write(String line) {
    input.add(line);
  }

  @Override
  public boolean lives() {
    return process != null && process.isAlive();
  }

  @Override
  public void kill() {
    if (!lives()) {
      return;
    }
    killed.set(true);
    log.mark("kill -9 of " + node);
    List<ProcessHandle> all = ProcessTree.of(process.toHandle());
    all.forEach(ProcessHandle::destroyForcibly);
    input.add(END);
    PauseObserver.await(() -> PauseObserver.haveEnded(all) && !lives());
  }

  @Override
  public CompletionStage<Effect> pause() {
    return signal("STOP");
  }

  @Override
  public CompletionStage<Effect> resume() {
    return signal("CONT");
  }

  private CompletionStage<Effect> signal(String signal) {
    if (!lives()) {
      boolean resumes = signal.equals("CONT");
      return CompletableFuture.completedFuture(
          new Effect(resumes ? Status.INSTALLED : Status.REFUSED, "no process is running"));
    }
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            log.mark(signal + " to " + node);
            if (signal.equals("STOP")) {
              return PauseObserver.stop(this::pids);
            }
            List<Long> pids = pids();
            Signals.send(signal, pids);
            return PauseObserver.awaitResumed(pids);
          } catch (IOException e) {
            return new Effect(Status.REFUSED, String.valueOf(e.getMessage()));
          }
        },
        Thread::startVirtualThread);
  }

  private List<Long> pids() {
    return ProcessTree.of(process.toHandle()).stream().map(ProcessHandle::pid).toList();
  }
}
