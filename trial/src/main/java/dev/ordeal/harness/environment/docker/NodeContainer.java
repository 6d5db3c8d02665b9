package dev.ordeal.harness.environment.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.InternalServerErrorException;
import com.github.dockerjava.api.exception.NotModifiedException;
import dev.ordeal.harness.target.ProgramScript;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/**
 * The process of one node, in a container that exists until the trial ends. A kill ends the process
 * but keeps the container's files, and a start runs the same command on them again.
 *
 * <p>Each action returns the state that the engine reports afterwards and, if possible, the answer
 * of the process. An action that has no effect, such as killing a dead process, is no error.
 */
final class NodeContainer {
  private static final Duration END_LIMIT = Duration.ofSeconds(10);
  private static final Duration START_LIMIT = Duration.ofSeconds(20);
  private static final Duration RESUME_LIMIT = Duration.ofSeconds(3);
  private static final Duration SILENCE = Duration.ofMillis(300);
  private static final int POLL_MILLIS = 20;

  private final DockerClient client;
  private final String node;
  private final PortCheck ports;
  private final String container;
  private final int clientPort;
  private final Readiness readiness;
  private final AtomicInteger expectedExits = new AtomicInteger();
  private volatile boolean tearingDown;

  /** The programs that were to be started while the node was paused. */
  private final Set<String> startWhenResumed = ConcurrentHashMap.newKeySet();

  /** Whether a fault has ended the process, and nothing has tried to start it since. */
  private volatile boolean isDown;

  /** Wraps a created container; a started process must answer on the client port. */
  NodeContainer(
      DockerClient client,
      String node,
      PortCheck ports,
      String container,
      int clientPort,
      Readiness readiness) {
    this.client = client;
    this.node = node;
    this.ports = ports;
    this.container = container;
    this.clientPort = clientPort;
    this.readiness = readiness;
  }

  /** Connects to the node. */
  @FunctionalInterface
  interface PortCheck {
    /** Returns whether the node's process accepts a connection within the limit. */
    boolean accepts(int port, Duration limit);
  }

  /** Asks the node, through its target, whether it is ready. */
  @FunctionalInterface
  interface Readiness {
    /** Returns whether the node reported that it is ready within the limit. */
    boolean within(Duration limit);
  }

  String node() {
    return node;
  }

  String container() {
    return container;
  }

  /** Returns where its logs are read. */
  NodeLogs logs() {
    return new NodeLogs(client);
  }

  /** Records an exit of the process; returns whether a fault or the harness caused it. */
  boolean exitWasExpected() {
    return tearingDown || expectedExits.getAndUpdate(ends -> Math.max(0, ends - 1)) > 0;
  }

  /** Returns whether the process runs, paused or not. */
  boolean runs() {
    return isTrue(state().getRunning());
  }

  /** Returns whether the process runs and is not paused. */
  boolean isActive() {
    ContainerState now = state();
    return isTrue(now.getRunning()) && !isTrue(now.getPaused());
  }

  /** Returns whether the process should run, but does not. */
  boolean hasExited() {
    return !isDown && !runs();
  }

  /** Copies files into the container, whether it runs or not. */
  void add(TarArchive files) {
    files.copyTo(client, container);
  }

  /** Starts the process for the first time, without waiting for it. */
  void launch() {
    client.startContainerCmd(container).exec();
  }

  /** Expects the process to exit from now on, because the trial is being torn down. */
  void expectExit() {
    tearingDown = true;
  }

  /** Kills the process, even if it is paused, and checks that it is gone. */
  Effect kill() {
    return end("SIGKILL");
  }

  /** Asks the process to end, and kills it if it does not. */
  Effect shutDown() {
    if (isTrue(state().getPaused())) {
      return new Effect(Status.REFUSED, "is paused, so it cannot end in order");
    }
    Effect ended = end("SIGTERM");
    if (ended.status() == Status.INSTALLED) {
      return ended;
    }
    expectedExits.decrementAndGet(); // The kill expects the same exit.
    return new Effect(Status.PARTLY, ended.seen() + "; " + kill().seen());
  }

  /** Sends a signal that should end the process, and waits until it is gone. */
  private Effect end(String signal) {
    isDown = true;
    ContainerState before = state();
    if (!isTrue(before.getRunning())) {
      return new Effect(Status.INSTALLED, "was already stopped: " + exit(before));
    }
    expectedExits.incrementAndGet();
    try {
      client.killContainerCmd(container).withSignal(signal).exec();
    } catch (ConflictException exitedMeanwhile) {
      expectedExits.decrementAndGet();
      return new Effect(Status.INSTALLED, "had exited by itself: " + exit(state()));
    }
    ContainerState after = await(seen -> !isTrue(seen.getRunning()), END_LIMIT);
    return isTrue(after.getRunning())
        ? new Effect(
            Status.REFUSED, "still running %s s after %s".formatted(END_LIMIT.toSeconds(), signal))
        : new Effect(Status.INSTALLED, signal + ": " + exit(after));
  }

  /** Kills one of the node's programs. */
  Effect endProgram(String program) {
    return control(ProgramScript.end(DockerNodeView.CONFIG, program), Status.REFUSED);
  }

  /**
   * Starts it again; all programs of a stopped node start with the node, and those of a paused one
   * when it is resumed.
   */
  Effect startProgram(String program) {
    if (isTrue(state().getPaused())) {
      startWhenResumed.add(program);
      return new Effect(Status.PARTLY, "is paused: " + program + " starts when it is resumed");
    }
    return control(ProgramScript.start(DockerNodeView.CONFIG, program), Status.INSTALLED);
  }

  private Effect control(List<String> command, Status ifStopped) {
    ContainerState state = state();
    if (!isTrue(state.getRunning())) {
      return new Effect(ifStopped, exit(state));
    }
    if (isTrue(state.getPaused())) {
      return new Effect(Status.REFUSED, "is paused");
    }
    try {
      return new Effect(
          Status.INSTALLED, String.join("; ", new Exec(client).run(container, END_LIMIT, command)));
    } catch (Exec.ExecFailure e) {
      return new Effect(Status.REFUSED, e.getMessage());
    }
  }

  /** Returns the number of its first process on the host; 0 if none runs. */
  long pid() {
    ContainerState now = state();
    return isTrue(now.getRunning()) ? now.getPidLong() : 0;
  }

  /**
   * Cuts the power: the process ends, and its disk loses everything that was not forced to it. The
   * process is frozen first, so that it cannot acknowledge a write that is lost.
   */
  Effect powerOff(NodeDisk disk) {
    ContainerState before = state();
    boolean wasRunning = isTrue(before.getRunning());
    if (wasRunning) {
      if (!isTrue(before.getPaused())) {
        freeze();
      }
      expectedExits.incrementAndGet();
    }
    isDown = true;
    try {
      disk.lose(wasRunning ? before.getPidLong() : 0);
    } finally {
      if (wasRunning) {
        killFrozen();
      }
    }
    ContainerState after = await(seen -> !isTrue(seen.getRunning()), END_LIMIT);
    if (isTrue(after.getRunning())) {
      return new Effect(
          Status.REFUSED, "still running %s s after SIGKILL".formatted(END_LIMIT.toSeconds()));
    }
    String process = wasRunning ? "SIGKILL: " + exit(after) : "no process was running";
    return disk.recover()
        ? new Effect(Status.INSTALLED, process + "; what was not forced to disk is lost")
        : new Effect(Status.PARTLY, process + "; but the disk kept what was not forced to it");
  }

  private void killFrozen() {
    try {
      client.killContainerCmd(container).withSignal("SIGKILL").exec();
    } catch (ConflictException endedAlready) {
      // Its processes were killed while they were frozen.
    }
  }

  /** Starts the process again on its data, and waits until it accepts connections. */
  Effect start() {
    isDown = false;
    ContainerState before = state();
    if (isTrue(before.getPaused())) {
      return new Effect(Status.REFUSED, "is paused: resume it instead");
    }
    String did = "was already running";
    if (!isTrue(before.getRunning())) {
      try {
        client.startContainerCmd(container).exec();
      } catch (NotModifiedException startedMeanwhile) {
        // It runs, as requested.
      }
      did = "started";
    }
    return answers(did);
  }

  private Effect answers(String did) {
    long deadline = System.nanoTime() + START_LIMIT.toNanos();
    while (System.nanoTime() < deadline) {
      ContainerState state = state();
      if (!isTrue(state.getRunning())) {
        return new Effect(Status.REFUSED, did + ", but exited by itself: " + exit(state));
      }
      if (ports.accepts(clientPort, Duration.ofSeconds(2))) {
        String ready = readiness.within(SILENCE) ? "; ready" : "; not ready yet";
        return new Effect(
            Status.INSTALLED, "%s; accepts connections on %s%s".formatted(did, clientPort, ready));
      }
    }
    return new Effect(
        Status.PARTLY,
        "%s, but does not accept connections on %s after %s s"
            .formatted(did, clientPort, START_LIMIT.toSeconds()));
  }

  /** Freezes the process, and checks that it does not answer. */
  Effect pause() {
    ContainerState before = state();
    if (!isTrue(before.getRunning())) {
      return new Effect(Status.REFUSED, "no process to pause: " + exit(before));
    }
    if (!isTrue(before.getPaused())) {
      freeze();
    }
    if (!isTrue(await(seen -> isTrue(seen.getPaused()), RESUME_LIMIT).getPaused())) {
      return new Effect(
          Status.REFUSED,
          "the engine accepted the pause, but reports that the process is not paused");
    }
    return readiness.within(SILENCE)
        ? new Effect(Status.PARTLY, "the engine reports it as paused, but it answered")
        : new Effect(
            Status.INSTALLED, "paused; no answer within %s ms".formatted(SILENCE.toMillis()));
  }

  /**
   * Stops all threads. On a busy machine the engine may give up too early, so it is asked again.
   */
  private void freeze() {
    long deadline = System.nanoTime() + RESUME_LIMIT.toNanos();
    while (true) {
      try {
        client.pauseContainerCmd(container).exec();
        return;
      } catch (InternalServerErrorException e) {
        if (System.nanoTime() > deadline) {
          throw e;
        }
      }
    }
  }

  /** Unfreezes the process; does nothing if it is not paused. */
  Effect resume() {
    Effect effect = unfreeze();
    for (String program : List.copyOf(startWhenResumed)) {
      startWhenResumed.remove(program);
      effect = effect.and(startProgram(program));
    }
    return effect;
  }

  private Effect unfreeze() {
    ContainerState before = state();
    if (!isTrue(before.getPaused())) {
      return isTrue(before.getRunning())
          ? new Effect(Status.INSTALLED, "was not paused")
          : new Effect(Status.INSTALLED, "was not paused: " + exit(before));
    }
    client.unpauseContainerCmd(container).exec();
    ContainerState state = await(seen -> !isTrue(seen.getPaused()), RESUME_LIMIT);
    if (isTrue(state.getPaused())) {
      return new Effect(Status.REFUSED, "still paused");
    }
    if (!isTrue(state.getRunning())) {
      return new Effect(Status.PARTLY, "resumed, but exited by itself: " + exit(state));
    }
    String ready =
        readiness.within(RESUME_LIMIT)
            ? "ready"
            : "not ready within %s s".formatted(RESUME_LIMIT.toSeconds());
    return new Effect(Status.INSTALLED, "running again; " + ready);
  }

  /** Describes how the process ended. */
  String exit() {
    return exit(state());
  }

  private static String exit(ContainerState state) {
    String error = Objects.requireNonNullElse(state.getError(), "");
    return "not running, exit code "
        + state.getExitCodeLong()
        + (error.isBlank() ? "" : " (" + error + ")");
  }

  private ContainerState await(Predicate<ContainerState> condition, Duration limit) {
    long deadline = System.nanoTime() + limit.toNanos();
    ContainerState state = state();
    while (!condition.test(state) && System.nanoTime() < deadline) {
      try {
        Thread.sleep(POLL_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return state;
      }
      state = state();
    }
    return state;
  }

  private ContainerState state() {
    return client.inspectContainerCmd(container).exec().getState();
  }

  private static boolean isTrue(Boolean value) {
    return Boolean.TRUE.equals(value);
  }
}
