package dev.ordeal.harness.environment.traced;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.harness.environment.Deployment;
import dev.ordeal.harness.environment.WorkDirectory;
import dev.ordeal.harness.environment.real.LastLine;
import dev.ordeal.harness.environment.stdio.NodeProgram;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.simulator.linux.ptrace.Ptrace;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * The processes of one node in virtual time. It runs only when it gets a line or a timer is due.
 */
final class TracedProgram implements NodeProgram {
  /**
   * Starts the program as a grandchild: the JVM waits for its own children, and would take their
   * events away from the tracer. It prints its process id and stops until it is traced.
   */
  private static final String START =
      "exec 3<&0; sh -c 'echo $$; kill -STOP $$; exec \"$@\"' sh \"$@\" <&3 3<&- &"
          + " exec 3<&- >/dev/null; wait $!";

  /** Variables that differ between two shells. Their lengths would shift the program's stack. */
  private static final Set<String> VOLATILE =
      Set.of("_", "SHLVL", "PWD", "OLDPWD", "COLUMNS", "LINES", "TERM");

  private static final long POLL_NANOS = 200_000;

  /** Below what a pipe holds, so that writing never waits. */
  private static final int PIPE_BYTES = 60_000;

  /** A program may loop until the clock is past its time-out, so it is woken a little later. */
  private static final long PAST_NANOS = 1_000;

  private static final long TOLD_PIDS = 4_000_000;

  /** The process id that the program is told for its parent. */
  static final long TOLD_PARENT = TOLD_PIDS - 1;

  private final TracedHost host;
  private final Tracer tracer;
  private final int number;
  private final String node;
  private final List<String> command;
  private final Path directory;
  private final SplittableRandom random;
  private final Set<Long> randomFiles = new TreeSet<>();
  private final Deque<byte[]> input = new ArrayDeque<>();
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private Process shell;
  private Listener listener;
  private int pid;
  private String exit;
  private boolean lives;
  private boolean paused;
  private boolean personalityIsSet;
  private long written;
  private long consumed;
  private Scheduler.Timer timer;

  TracedProgram(
      TracedHost host,
      int number,
      String node,
      List<String> command,
      Path directory,
      SplittableRandom random) {
    this.host = host;
    this.tracer = host.tracer();
    this.number = number;
    this.node = node;
    this.command = command;
    this.directory = directory;
    this.random = random;
  }

  String node() {
    return node;
  }

  int pid() {
    return pid;
  }

  /** Returns the process id that the program is told, since the true one differs in each run. */
  long toldPid() {
    return TOLD_PIDS + number;
  }

  boolean isToldPid(long id) {
    return id == toldPid();
  }

  SplittableRandom random() {
    return random;
  }

  /** Returns the open files from which it reads random numbers. */
  Set<Long> randomFiles() {
    return randomFiles;
  }

  /**
   * Returns true once for each process: only the process itself can switch off its random
   * addresses.
   */
  boolean needsPersonality() {
    boolean needed = !personalityIsSet;
    personalityIsSet = true;
    return needed;
  }

  /** Notes that the program has read from its standard input. */
  void consumed(long bytes) {
    consumed += Math.max(0, bytes);
  }

  /** Notes that the program does something that cannot be simulated. */
  void cannot(String what) {
    host.failed(node + " " + what + ", which cannot be simulated; use --on local");
  }

  /** Returns its processes; may be called from any thread. */
  Stream<ProcessHandle> processes() {
    return shell.descendants();
  }

  /** Ends the program because it never comes to rest; may be called from any thread. */
  void giveUp() {
    host.failed(
        node + " never waits for a message: is it in an endless loop? If it polls, use --on local");
    processes().forEach(ProcessHandle::destroyForcibly);
  }

  @Override
  public void start(Listener newListener) throws IOException {
    listener = newListener;
    List<String> words = new ArrayList<>(List.of("/bin/sh", "-c", START, "sh"));
    words.addAll(command);
    ProcessBuilder builder =
        new ProcessBuilder(words)
            .directory(directory.resolve(WorkDirectory.DATA).toFile())
            .redirectError(
                ProcessBuilder.Redirect.appendTo(directory.resolve(Deployment.NODE_LOG).toFile()));
    builder.environment().keySet().removeAll(VOLATILE);
    shell = builder.start();
    pid = Integer.parseInt(firstLine(shell.getInputStream()));
    while (!Processes.isStopped(pid)) {
      LockSupport.parkNanos(POLL_NANOS);
    }
    host.ptrace().confine(pid, host.processor());
    exit = null;
    paused = false;
    personalityIsSet = false;
    written = 0;
    consumed = 0;
    input.clear();
    output.reset();
    randomFiles.clear();
    if (!tracer.seize(pid, this)) {
      host.ptrace().signal(pid, Ptrace.SIGKILL);
      throw new IOException("ptrace is not permitted here; use --on local");
    }
    lives = true;
    run();
  }

  private static String firstLine(InputStream from) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = from.read(); next != '\n'; next = from.read()) {
      if (next < 0) {
        throw new IOException("the shell did not start the program");
      }
      line.append((char) next);
    }
    return line.toString();
  }

  @Override
  public void write(String line) {
    input.add((line + "\n").getBytes(UTF_8));
    if (!paused) {
      run();
    }
  }

  /** Lets the program handle all its input, and passes on what it writes. */
  private void run() {
    if (!lives) {
      return;
    }
    try {
      boolean more = true;
      while (more) {
        boolean fed = feed();
        host.watchdog().runs(this);
        tracer.settle(this);
        host.watchdog().rests();
        more = drain() >= PIPE_BYTES || (fed && !input.isEmpty());
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot speak with " + node, e);
    }
    passOn();
    setTimer();
    if (exit != null) {
      lives = false;
      listener.ended(exit + ": " + lastWords());
    }
  }

  /** Writes as much of the input as fits; returns whether that was anything. */
  private boolean feed() throws IOException {
    boolean fed = false;
    while (!input.isEmpty() && written - consumed < PIPE_BYTES) {
      byte[] line = input.remove();
      int now = (int) Math.min(line.length, PIPE_BYTES - (written - consumed));
      shell.getOutputStream().write(line, 0, now);
      shell.getOutputStream().flush();
      written += now;
      if (now < line.length) {
        input.addFirst(Arrays.copyOfRange(line, now, line.length));
      }
      fed = true;
    }
    return fed;
  }

  /** Takes what the program has written, and returns how much that is. */
  private int drain() throws IOException {
    InputStream from = shell.getInputStream();
    int bytes = 0;
    for (int ready = from.available(); ready > 0; ready = from.available()) {
      output.write(from.readNBytes(ready));
      bytes += ready;
    }
    return bytes;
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

  private TracedThread firstDue() {
    TracedThread first = null;
    for (TracedThread thread : tracer.threads(this)) {
      if (thread.deadline != TracedThread.NEVER
          && (first == null || thread.deadline < first.deadline)) {
        first = thread;
      }
    }
    return first;
  }

  private void setTimer() {
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
    TracedThread first = firstDue();
    if (first != null && !paused && lives) {
      timer =
          host.loop()
              .schedule(Math.max(host.loop().now(), first.deadline) + PAST_NANOS, this::wake);
    }
  }

  private void wake() {
    timer = null;
    TracedThread first = firstDue();
    if (first != null) {
      tracer.wake(first);
      run();
    }
  }

  /** Notes that a thread has ended. */
  void ended(TracedThread thread, int status) {
    if (thread.id == pid) {
      int signal = status & 0x7f;
      exit = signal == 0 ? "exit code " + (status >> 8 & 0xff) : "signal " + signal;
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
      tracer.kill(this);
      shell.destroyForcibly();
    }
  }

  /** Kills the process from another thread than that of the trial. */
  void signalKill() {
    if (lives) {
      host.ptrace().signal(pid, Ptrace.SIGKILL);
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
