package dev.ordeal.environments.docker.cluster;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse.ContainerState;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.InternalServerErrorException;
import com.github.dockerjava.api.exception.NotModifiedException;
import dev.ordeal.environments.FsyncTimes;
import dev.ordeal.environments.Threads;
import dev.ordeal.environments.real.RealDisk;
import dev.ordeal.environments.real.RealNode;
import dev.ordeal.harness.target.ProgramScript;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The process of one node, in a container that exists until the trial ends. A kill ends the process
 * but keeps the container's files, and a start runs the same command on them again.
 *
 * <p>Each action returns the state that the engine reports afterwards and, if possible, the answer
 * of the process. An action that has no effect, such as killing a dead process, is no error.
 */
public final class NodeContainer implements RealNode {
  public static final Duration END_LIMIT = Duration.ofSeconds(10);

  private static final Duration START_LIMIT = Duration.ofSeconds(20);
  private static final Duration RESUME_LIMIT = Duration.ofSeconds(3);
  private static final Duration SILENCE = Duration.ofMillis(300);
  private static final int POLL_MILLIS = 20;

  private final DockerClient client;
  private final String node;
  private final BiPredicate<Integer, Duration> accepts;
  private final String container;
  private final OptionalInt clientPort;
  private final Predicate<Duration> isReady;
  private final Supplier<Optional<Effect>> starter;
  private final BooleanSupplier isHeld;
  private final String stopSignal;
  private final AtomicInteger expectedExits = new AtomicInteger();
  private volatile boolean tearingDown;
  private Duration grace = END_LIMIT;

  /**
   * Wraps a created container; a started process must answer on the client port, if it has one.
   *
   * @param accepts whether the process accepts a connection on a port within a limit
   * @param isReady whether the node reports, within a limit, that it is ready
   * @param starter starts the container again, and returns what was observed of its network if that
   *     had to be set up again
   * @param isHeld whether the process is held at an event where a fault is about to land; a start
   *     then returns without waiting for the port
   */
  public NodeContainer(
      DockerClient client,
      String node,
      BiPredicate<Integer, Duration> accepts,
      String container,
      OptionalInt clientPort,
      Predicate<Duration> isReady,
      Supplier<Optional<Effect>> starter,
      BooleanSupplier isHeld,
      String stopSignal) {
    this.client = client;
    this.node = node;
    this.accepts = accepts;
    this.container = container;
    this.clientPort = clientPort;
    this.isReady = isReady;
    this.starter = starter;
    this.isHeld = isHeld;
    this.stopSignal = stopSignal;
  }

  @Override
  public String node() {
    return node;
  }

  public String container() {
    return container;
  }

  public void setStopGrace(Duration wanted) {
    grace = wanted;
  }

  /** Returns where its logs are read. */
  NodeLogs logs() {
    return new NodeLogs(client);
  }

  /** Records an exit of the process; returns whether a fault or the harness caused it. */
  boolean exitWasExpected() {
    return tearingDown || expectedExits.getAndUpdate(ends -> Math.max(0, ends - 1)) > 0;
  }

  @Override
  public State state() {
    ContainerState now = inspect();
    if (!isTrue(now.getRunning())) {
      return State.ENDED;
    }
    return isTrue(now.getPaused()) ? State.PAUSED : State.RUNNING;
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
  public void expectExit() {
    tearingDown = true;
  }

  @Override
  public Effect kill() {
    return end("SIGKILL", END_LIMIT);
  }

  @Override
  public Effect shutDown() {
    Effect ended = end(stopSignal, grace);
    if (ended.status() == Status.INSTALLED) {
      return ended;
    }
    expectedExits.decrementAndGet(); // The kill expects the same exit.
    return new Effect(Status.PARTLY, ended.seen() + "; " + kill().seen());
  }

  /** Sends a signal that should end the process, and waits until it is gone. */
  private Effect end(String signal, Duration limit) {
    ContainerState before = inspect();
    if (!isTrue(before.getRunning())) {
      return new Effect(Status.INSTALLED, "was already stopped: " + exit(before));
    }
    expectedExits.incrementAndGet();
    try {
      client.killContainerCmd(container).withSignal(signal).exec();
    } catch (ConflictException exitedMeanwhile) {
      expectedExits.decrementAndGet();
      return new Effect(Status.INSTALLED, "had exited by itself: " + exit(inspect()));
    }
    ContainerState after = await(seen -> !isTrue(seen.getRunning()), limit);
    return isTrue(after.getRunning())
        ? new Effect(
            Status.REFUSED, "still running %s s after %s".formatted(limit.toSeconds(), signal))
        : new Effect(Status.INSTALLED, signal + ": " + exit(after));
  }

  @Override
  public Effect killProgram(String program) {
    return control(ProgramScript.end(DockerNodeView.CONFIG, program));
  }

  @Override
  public Effect startProgram(String program) {
    return control(ProgramScript.start(DockerNodeView.CONFIG, program));
  }

  private Effect control(List<String> command) {
    try {
      return new Effect(
          Status.INSTALLED, String.join("; ", new Exec(client).run(container, END_LIMIT, command)));
    } catch (Exec.ExecFailure e) {
      return new Effect(Status.REFUSED, e.getMessage());
    }
  }

  @Override
  public Optional<FsyncTimes> limitWrites(RealDisk disk, int writes) {
    ContainerState now = inspect();
    return isTrue(now.getRunning())
        ? Optional.of(disk.limit(writes, now.getPidLong()))
        : Optional.empty();
  }

  /** Returns false: a restart gives the container a new control group. */
  @Override
  public boolean keepsWriteLimit() {
    return false;
  }

  @Override
  public Effect powerOff(RealDisk disk) {
    ContainerState before = inspect();
    boolean wasRunning = isTrue(before.getRunning());
    if (wasRunning) {
      if (!isTrue(before.getPaused())) {
        freeze();
      }
      expectedExits.incrementAndGet();
    }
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
    return new Effect(
        Status.INSTALLED, wasRunning ? "SIGKILL: " + exit(after) : "no process was running");
  }

  private void killFrozen() {
    try {
      client.killContainerCmd(container).withSignal("SIGKILL").exec();
    } catch (ConflictException endedAlready) {
      // Its processes were killed while they were frozen.
    }
  }

  @Override
  public Effect start() {
    if (state() != State.ENDED) {
      return answers("was already running");
    }
    Optional<Effect> network = Optional.empty();
    try {
      network = starter.get();
    } catch (NotModifiedException startedMeanwhile) {
      // It runs, as requested.
    }
    Effect started = answers("started");
    return network.map(started::and).orElse(started);
  }

  private Effect answers(String did) {
    long deadline = System.nanoTime() + START_LIMIT.toNanos();
    while (System.nanoTime() < deadline) {
      ContainerState state = inspect();
      if (!isTrue(state.getRunning())) {
        return new Effect(Status.REFUSED, did + ", but exited by itself: " + exit(state));
      }
      if (isHeld.getAsBoolean() || clientPort.isEmpty()) {
        return new Effect(Status.INSTALLED, did + "; its process has begun");
      }
      if (accepts.test(clientPort.getAsInt(), Duration.ofSeconds(2))) {
        String ready = isReady.test(SILENCE) ? "; ready" : "; not ready yet";
        return new Effect(
            Status.INSTALLED,
            "%s; accepts connections on %s%s".formatted(did, clientPort.getAsInt(), ready));
      }
    }
    return new Effect(
        Status.PARTLY,
        "%s, but does not accept connections on %s after %s s"
            .formatted(did, clientPort.getAsInt(), START_LIMIT.toSeconds()));
  }

  /** Freezes the process, and checks that it does not answer. */
  @Override
  public Effect pause() {
    if (state() == State.RUNNING) {
      freeze();
    }
    if (!isTrue(await(seen -> isTrue(seen.getPaused()), RESUME_LIMIT).getPaused())) {
      return new Effect(
          Status.REFUSED,
          "the engine accepted the pause, but reports that the process is not paused");
    }
    if (clientPort.isEmpty()) {
      return new Effect(Status.INSTALLED, "the engine reports it as paused");
    }
    return isReady.test(SILENCE)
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

  @Override
  public Effect resume() {
    if (state() != State.PAUSED) {
      return new Effect(Status.INSTALLED, "was not paused");
    }
    client.unpauseContainerCmd(container).exec();
    ContainerState state = await(seen -> !isTrue(seen.getPaused()), RESUME_LIMIT);
    if (isTrue(state.getPaused())) {
      return new Effect(Status.REFUSED, "still paused");
    }
    if (!isTrue(state.getRunning())) {
      return new Effect(Status.PARTLY, "resumed, but exited by itself: " + exit(state));
    }
    if (clientPort.isEmpty()) {
      return new Effect(Status.INSTALLED, "running again");
    }
    String ready =
        isReady.test(RESUME_LIMIT)
            ? "ready"
            : "not ready within %s s".formatted(RESUME_LIMIT.toSeconds());
    return new Effect(Status.INSTALLED, "running again; " + ready);
  }

  @Override
  public String exit() {
    return exit(inspect());
  }

  private static String exit(ContainerState state) {
    String error = Objects.requireNonNullElse(state.getError(), "");
    return "not running, exit code "
        + state.getExitCodeLong()
        + (error.isBlank() ? "" : " (" + error + ")");
  }

  private ContainerState await(Predicate<ContainerState> condition, Duration limit) {
    long deadline = System.nanoTime() + limit.toNanos();
    ContainerState state = inspect();
    while (!condition.test(state) && System.nanoTime() < deadline) {
      if (!Threads.sleep(POLL_MILLIS)) {
        return state;
      }
      state = inspect();
    }
    return state;
  }

  private ContainerState inspect() {
    return client.inspectContainerCmd(container).exec().getState();
  }

  private static boolean isTrue(Boolean value) {
    return Boolean.TRUE.equals(value);
  }
}
