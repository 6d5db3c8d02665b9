package dev.ordeal.environments.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.environments.ClusterActions;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.NodeLaunch;
import dev.ordeal.environments.OtherUser;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.environments.real.NodeParts;
import dev.ordeal.harness.target.DeletedData;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.ProgramScript;
import dev.ordeal.nemesis.Evidence.Effect;
import dev.ordeal.nemesis.Evidence.Status;
import dev.ordeal.report.log.ProcessMark;
import dev.ordeal.targetapi.installed.ProcessTree;
import dev.ordeal.targetapi.log.Log;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The process of one node and its children, across kills and restarts. Logs a process that exits
 * without having been killed.
 */
@SuppressWarnings("ReferenceEquality")
final class NodeProcess {
  /** The file with the names and addresses of all nodes, for programs that want it. */
  static final String HOSTS = "hosts";

  private static final Log LOG = Log.of(NodeProcess.class);

  /** How long a process may take to end in order, as with Docker. */
  private static final Duration END = Duration.ofSeconds(10);

  private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

  private final String node;
  private final LocalNodeView view;
  private final Path directory;
  private final Optional<Launch> nextVersion;
  private final Map<String, String> variables;
  private final NodeLog log;
  private final Optional<LocalDisks> disks;
  private final Consumer<NodeProcess> whenEnded;

  private Launch launch;
  private Process process;

  /** Completes when the exit of the process has been handled. */
  private CompletableFuture<Void> exitHandled = CompletableFuture.completedFuture(null);

  /** Descriptions of the exits that were not kills. */
  private final List<String> endings = new ArrayList<>();

  /** The process and its children, as they were when it was last told to end. */
  private List<ProcessHandle> endedTree = List.of();

  private boolean killed;
  private boolean paused;
  private boolean retired;

  /**
   * Prepares a node's process without starting it.
   *
   * @param nextVersion how it is started after an upgrade, if it can be upgraded
   * @param variables environment variables that the harness adds
   * @param disks the disks of all nodes, if the node's data is on one of them
   * @param whenEnded called from any thread each time the process has ended, for whatever reason
   */
  NodeProcess(
      LocalNodeView view,
      Launch launch,
      Optional<Launch> nextVersion,
      Map<String, String> variables,
      Optional<LocalDisks> disks,
      Consumer<NodeProcess> whenEnded) {
    this.view = view;
    this.node = view.node();
    this.directory = view.directory();
    this.launch = launch;
    this.nextVersion = nextVersion;
    this.variables = Map.copyOf(variables);
    this.log = new NodeLog(directory);
    this.disks = disks;
    this.whenEnded = whenEnded;
  }

  String node() {
    return node;
  }

  /** Returns where the harness finds a file that the node calls by this name. */
  Path file(String name) {
    Path path = directory.resolve(name);
    Path data = directory.resolve(WorkDirectory.DATA);
    return disks.isPresent() && path.startsWith(data)
        ? disks.get().files(node).resolve(data.relativize(path))
        : path;
  }

  synchronized Launch launch() {
    return launch;
  }

  /** Returns what lets later processes run the next version, if there is one. */
  Optional<NodeParts.NextVersion> nextVersion() {
    return nextVersion.map(next -> () -> upgrade(next));
  }

  private synchronized void upgrade(Launch next) throws IOException {
    WorkDirectory.writeConfig(directory, next.files());
    log.mark("upgrade of " + node);
    launch = next;
  }

  /** Lets later processes run another setup; if {@code anew}, its data has just been deleted. */
  synchronized void install(ClusterActions.Setup setup, boolean anew) throws IOException {
    Launch next;
    try {
      next = NodeLaunch.of(setup.target(), view.joining(setup.joinsAt()));
    } catch (EnvironmentException e) {
      throw new IOException(e.getMessage(), e);
    }
    if (anew) {
      WorkDirectory.resetConfig(directory, next.files());
      WorkDirectory.fillData(file(WorkDirectory.DATA), next.dataFiles());
      disks.ifPresent(all -> all.of(node).sync());
    } else {
      WorkDirectory.updateConfig(directory, launch.files(), next.files());
    }
    log.mark(node + (anew ? " is replaced" : " gets another version"));
    launch = next;
  }

  NodeLog log() {
    return log;
  }

  /**
   * Starts the process; does nothing if it is running.
   *
   * @throws IOException if the program cannot be run
   */
  synchronized void start() throws IOException {
    if (lives()) {
      return;
    }
    if (retired) {
      throw new IOException("the cluster is closed");
    }
    WorkDirectory.fillData(file(WorkDirectory.DATA), launch.dataFiles());
    ProcessBuilder builder =
        new ProcessBuilder(command())
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.file().toFile()));
    builder.environment().putAll(launch.environment());
    builder.environment().putAll(variables);
    log.markStart(node);
    Process started = builder.start();
    process = started;
    killed = false;
    paused = false;
    // Not in the JVM's reaper thread, whose stack is small, nor in the common pool, which may have
    // only one thread.
    exitHandled = started.onExit().thenAcceptAsync(this::ended, Thread::startVirtualThread);
  }

  private List<String> command() throws IOException {
    List<String> command =
        IS_ROOT ? OtherUser.command(launch, directory.toString()) : launch.command();
    if (launch.peersByName()) {
      command = OwnHostNames.command(directory.resolve(HOSTS), command);
    }
    return disks.isPresent()
        ? disks.get().command(node, directory.resolve(WorkDirectory.DATA), command)
        : command;
  }

  private void ended(Process which) {
    synchronized (this) {
      if (which != process) {
        return;
      }
      paused = false;
      if (!killed) {
        String ending = node + " exited by itself with " + exit();
        LOG.warn(ending);
        endings.add(ending);
        log.mark(ProcessMark.localExit(node, which.exitValue()));
      }
    }
    whenEnded.accept(this);
  }

  /** Describes its exit, such as {@code exit code 3: the last line of its log}. */
  private String exit() {
    return "exit code " + process.exitValue() + ": " + log.lastLine();
  }

  /** Describes each exit of the process that was not a kill. */
  synchronized List<String> endings() {
    return List.copyOf(endings);
  }

  /** Returns whether the process has exited without having been killed. */
  synchronized boolean exitedByItself() {
    return process != null && !process.isAlive() && !killed;
  }

  /** Returns whether the process exists, running or paused. */
  synchronized boolean lives() {
    return process != null && process.isAlive();
  }

  /** Returns whether the process exists and is not paused. */
  synchronized boolean runs() {
    return lives() && !paused;
  }

  /** Describes its state: {@code runs}, {@code is paused}, {@code is killed}, … */
  synchronized String situation() {
    if (process == null) {
      return "was never started";
    }
    if (lives()) {
      return paused ? "is paused" : "runs";
    }
    return killed ? "is killed" : "exited by itself with exit code " + process.exitValue();
  }

  /** Describes an exit right after the start; null if the process is running. */
  synchronized String earlyExit() {
    return lives() ? null : node + " exited right after its start with " + exit();
  }

  synchronized long pid() {
    return process.pid();
  }

  /** Kills the process and its children; {@link #awaitGone} checks the effect. */
  synchronized void kill() {
    if (!lives()) {
      return;
    }
    killed = true;
    log.mark("kill -9 of " + node);
    endedTree = ProcessTree.of(process.toHandle());
    endedTree.forEach(ProcessHandle::destroyForcibly);
  }

  /** Deletes the data of the process, which must have ended; returns the number of files. */
  int eraseData() throws IOException {
    int files = WorkDirectory.eraseData(file(WorkDirectory.DATA));
    log.mark(DeletedData.line(node));
    disks.ifPresent(
        all -> all.of(node).sync()); // Or the files would be back after a power failure.
    return files;
  }

  /**
   * Asks the process to end, and kills it if it does not. As in a container, the children that it
   * leaves behind are killed.
   */
  Effect shutDown() throws IOException {
    List<Long> asked = new ArrayList<>();
    List<ProcessHandle> tree = List.of();
    synchronized (this) {
      if (runs()) {
        killed = true;
        log.mark("SIGTERM to " + node);
        asked.add(process.pid());
        tree = ProcessTree.of(process.toHandle());
        endedTree = tree;
      }
    }
    Signals.send("TERM", asked);
    boolean hasEnded = PauseObserver.await(END, () -> !lives());
    if (!hasEnded) {
      kill();
    }
    tree.forEach(ProcessHandle::destroyForcibly);
    Effect gone = awaitGone();
    return hasEnded
        ? gone
        : new Effect(Status.PARTLY, "still running 10 s after SIGTERM, so killed; " + gone.seen());
  }

  /** Kills one of the node's programs. */
  Effect endProgram(String program) throws IOException, InterruptedException {
    log.mark("kill -9 of " + program + " on " + node);
    return control(ProgramScript.end(configDirectory(), program));
  }

  /** Starts it again. */
  Effect startProgram(String program) throws IOException, InterruptedException {
    log.mark("start of " + program + " on " + node);
    return control(ProgramScript.start(configDirectory(), program));
  }

  private String configDirectory() {
    return directory.resolve(WorkDirectory.CONFIG).toString();
  }

  private static Effect control(List<String> command) throws IOException, InterruptedException {
    Process script = new ProcessBuilder(command).redirectErrorStream(true).start();
    String seen = new String(script.getInputStream().readAllBytes(), UTF_8).strip();
    return new Effect(script.waitFor() == 0 ? Status.INSTALLED : Status.REFUSED, seen);
  }

  /** Kills the process for good; it cannot be started again. */
  synchronized void retire() {
    retired = true;
    kill();
  }

  /** Returns the ids of the process and its children; none if it is not running. */
  synchronized List<Long> pids() {
    return lives()
        ? ProcessTree.of(process.toHandle()).stream().map(ProcessHandle::pid).toList()
        : List.of();
  }

  synchronized void markPaused(boolean nowPaused) {
    paused = nowPaused && lives();
    if (lives()) {
      log.mark((nowPaused ? "pause of " : "resume of ") + node);
    }
  }

  /** Waits until the process and its children are gone, and its exit has been handled. */
  Effect awaitGone() {
    CompletableFuture<Void> handled;
    List<ProcessHandle> tree;
    synchronized (this) {
      handled = exitHandled;
      tree = endedTree;
    }
    PauseObserver.await(() -> !lives() && handled.isDone() && PauseObserver.haveEnded(tree));
    synchronized (this) {
      if (process == null) {
        return new Effect(Status.INSTALLED, "there was no process");
      }
      long pid = process.pid();
      return !process.isAlive()
          ? new Effect(
              Status.INSTALLED, "process " + pid + " is gone, exit code " + process.exitValue())
          : new Effect(Status.REFUSED, "process " + pid + " survived SIGKILL");
    }
  }
}
