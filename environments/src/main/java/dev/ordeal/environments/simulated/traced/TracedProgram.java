package dev.ordeal.environments.simulated.traced;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.TrialLoop;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.environments.real.LastLine;
import dev.ordeal.environments.stdio.NodeProgram;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.simulator.linux.StdioKernel;
import dev.ordeal.simulator.linux.TracerThread;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * The processes of one node in virtual time. It runs only when it gets a line or a timer is due.
 */
final class TracedProgram implements NodeProgram {

  /** A program may loop until the clock is past its time-out, so it is woken a little later. */
  private static final long PAST_NANOS = 1_000;

  private final TrialLoop loop;
  private final TracerThread tracer;
  private final StdioKernel.Node node;
  private final List<String> command;
  private final Path directory;
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private StdioKernel kernel;
  private Listener listener;
  private volatile boolean lives;
  private boolean paused;
  private Scheduler.Timer timer;

  TracedProgram(
      TrialLoop loop,
      TracerThread tracer,
      StdioKernel.Node node,
      List<String> command,
      Path directory) {
    this.loop = loop;
    this.tracer = tracer;
    this.node = node;
    this.command = command;
    this.directory = directory.toAbsolutePath();
  }

  @Override
  public void start(Listener newListener) throws IOException {
    listener = newListener;
    paused = false;
    output.reset();
    kernel = new StdioKernel(tracer, node);
    try {
      kernel.start(
          command, directory.resolve(WorkDirectory.DATA), directory.resolve(Deployment.NODE_LOG));
    } catch (IOException | RuntimeException e) {
      kernel.close();
      throw new IOException(e.getMessage() + " here; use --on local", e);
    }
    lives = true;
    run();
  }

  @Override
  public void write(String line) {
    kernel.write((line + "\n").getBytes(UTF_8));
    if (!paused) {
      run();
    }
  }

  /** Lets the program handle all its input, and passes on what it writes. */
  private void run() {
    if (!lives) {
      return;
    }
    kernel.run(output);
    passOn();
    setTimer();
    Optional<String> exit = kernel.exit();
    if (exit.isPresent()) {
      kill();
      listener.ended(exit.get() + ": " + lastWords());
    }
  }

  /**
   * Passes on complete lines. Those of one step are sorted: threads that write at the same time do
   * so in any order.
   */
  private void passOn() {
    byte[] bytes = output.toByteArray();
    int end = bytes.length;
    while (end > 0 && bytes[end - 1] != '\n') {
      end--;
    }
    if (end == 0) {
      return;
    }
    output.reset();
    output.write(bytes, end, bytes.length - end);
    String text = new String(bytes, 0, end - 1, UTF_8);
    Stream.of(text.split("\n", -1)).sorted().forEach(listener::wrote);
  }

  private void setTimer() {
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
    OptionalLong next = kernel.nextTimeOut();
    if (next.isPresent() && !paused && lives) {
      timer = loop.schedule(Math.max(loop.now(), next.getAsLong()) + PAST_NANOS, this::run);
    }
  }

  private String lastWords() {
    try {
      return LastLine.of(Files.readAllLines(directory.resolve(Deployment.NODE_LOG)));
    } catch (IOException e) {
      return "(no output)";
    }
  }

  @Override
  public boolean lives() {
    return lives;
  }

  @Override
  public void kill() {
    if (lives) {
      lives = false;
      setTimer();
      kernel.close();
    }
  }

  /** Kills the process from another thread than that of the trial. */
  void signalKill() {
    if (lives) {
      kernel.signalKill();
    }
  }

  @Override
  public CompletionStage<Effect> pause() {
    if (!lives) {
      return CompletableFuture.completedFuture(new Effect(Status.REFUSED, "no process is running"));
    }
    paused = true;
    setTimer();
    return CompletableFuture.completedFuture(
        new Effect(Status.INSTALLED, "none of its threads runs any more"));
  }

  @Override
  public CompletionStage<Effect> resume() {
    if (!lives) {
      return CompletableFuture.completedFuture(
          new Effect(Status.INSTALLED, "no process is running"));
    }
    paused = false;
    run();
    return CompletableFuture.completedFuture(new Effect(Status.INSTALLED, "its threads run again"));
  }
}
