package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Cpu;
import dev.ordeal.simulator.linux.ptrace.GoClock;
import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.linux.ptrace.Tracee;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A process of a Linux program. Its id, parent and signals exist only in the simulation. */
final class LinuxProcess {
  /** The parent of the first process, and of orphans. */
  static final int INIT = 1;

  /** Not 1, since a signal to the group 1 would be one to all other processes. */
  private static final int FIRST_GROUP = 2;

  private final Kernel kernel;
  private final int id;
  private final int realId;
  private final long startTicks;
  private final Descriptors descriptors = new Descriptors(this);
  private final ProcessFiles files = new ProcessFiles();
  private final ProcessSignals signals = new ProcessSignals(this);
  private final ResourceLimits limits = new ResourceLimits();
  private final Progress progress = new Progress();
  private final FailedCalls failedCalls = new FailedCalls();
  private final List<Task> tasks = new ArrayList<>();
  private final List<Runnable> atExit = new ArrayList<>();
  private LinuxProcess parent;
  private Credentials credentials = new Credentials(Owner.ORDINARY, List.of());

  /** The process of the command from which it descends. */
  private int origin;

  private String name = "";
  private String shortName = "";
  private int group = FIRST_GROUP;
  private int session = FIRST_GROUP;
  private boolean hasExecuted;
  private boolean isGo;
  private boolean isHosted;
  private boolean isSubreaper;
  private Optional<Task> monitor = Optional.empty();
  private ExitStatus status;
  private int childExits;
  private Optional<Signal> parentDeathSignal = Optional.empty();

  LinuxProcess(Kernel kernel, int id, int realId) {
    this.kernel = kernel;
    this.id = id;
    this.realId = realId;
    origin = id;
    startTicks = kernel.clocks().ticks();
    kernel.processes().add(this);
  }

  LinuxProcess fork(int childId, int realChildId) {
    LinuxProcess child = new LinuxProcess(kernel, childId, realChildId);
    child.parent = this;
    child.origin = origin;
    child.credentials = new Credentials(credentials);
    child.name = name;
    child.group = group;
    child.session = session;
    child.descriptors.inherit(descriptors);
    child.files.inherit(files);
    child.signals.inherit(signals);
    child.limits.inherit(limits);
    return child;
  }

  Task addTask(int taskId, Tracee tracee) {
    Task task = new Task(this, taskId, tracee);
    tasks.add(task);
    kernel.tasks().add(task);
    return task;
  }

  void removeTask(Task task) {
    tasks.remove(task);
    kernel.tasks().remove(task);
    task.end();
  }

  Kernel kernel() {
    return kernel;
  }

  int id() {
    return id;
  }

  /** Returns its id on the real machine, as in {@code /proc}. */
  int realId() {
    return realId;
  }

  String name() {
    return name;
  }

  /** Returns the {@link Task#name} of its first thread. */
  String shortName() {
    return shortName;
  }

  void setShortName(String bytes) {
    shortName = bytes;
  }

  long startTicks() {
    return startTicks;
  }

  Descriptors descriptors() {
    return descriptors;
  }

  ProcessFiles files() {
    return files;
  }

  Credentials credentials() {
    return credentials;
  }

  void setCredentials(Credentials next) {
    credentials = next;
  }

  /** Returns the user who has sent it a signal; its own one if the sender is gone. */
  int senderOf(Signal signal) {
    return kernel.processes().stream()
        .filter(each -> each.id == signal.sender())
        .findFirst()
        .orElse(this)
        .credentials
        .users()
        .real();
  }

  int origin() {
    return origin;
  }

  /**
   * Returns whether it is process 1 of a container, which gets only the signals that it handles.
   */
  boolean isInit() {
    return id == INIT;
  }

  private Optional<LinuxProcess> init() {
    return kernel.processes().stream().filter(each -> each.isInit() && !each.isEnded()).findFirst();
  }

  ProcessSignals signals() {
    return signals;
  }

  ResourceLimits limits() {
    return limits;
  }

  Progress progress() {
    return progress;
  }

  FailedCalls failedCalls() {
    return failedCalls;
  }

  List<Task> tasks() {
    return tasks;
  }

  int parentId() {
    return parent != null ? parent.id : init().isPresent() ? 0 : INIT;
  }

  List<LinuxProcess> children() {
    return kernel.processes().stream().filter(other -> other.parent == this).toList();
  }

  /**
   * Returns whether a number in its kill(2) or wait(2) means another process: by its id, by its
   * negated group, or as 0 by a common group.
   */
  boolean means(int target, LinuxProcess other) {
    return target > 0 ? other.id == target : other.group == (target == 0 ? group : -target);
  }

  Optional<Signal> parentDeathSignal() {
    return parentDeathSignal;
  }

  void setParentDeathSignal(Optional<Signal> signal) {
    parentDeathSignal = signal;
  }

  /** Returns how many of its children have ended so far. */
  int childExits() {
    return childExits;
  }

  void setSubreaper(boolean adoptsOrphans) {
    isSubreaper = adoptsOrphans;
  }

  /** Returns its nearest ancestor that has asked to adopt orphans. */
  private Optional<LinuxProcess> subreaper() {
    return Optional.ofNullable(parent)
        .flatMap(above -> above.isSubreaper ? Optional.of(above) : above.subreaper());
  }

  int group() {
    return group;
  }

  void setGroup(int newGroup) {
    group = newGroup;
  }

  int session() {
    return session;
  }

  void beginSession() {
    group = id;
    session = id;
  }

  /** Returns whether the JVM simulator runs its program; see {@link JavaProcess}. */
  boolean isHosted() {
    return isHosted;
  }

  void markHosted() {
    isHosted = true;
  }

  boolean isGo() {
    return isGo;
  }

  /** Takes a thread for the monitor of Go's runtime, unless it has one. */
  void adoptMonitor(Task task) {
    monitor = monitor.or(() -> Optional.of(task));
  }

  boolean isMonitor(Task task) {
    return monitor.isPresent() && monitor.get() == task;
  }

  boolean hasExecuted() {
    return hasExecuted;
  }

  boolean isEnded() {
    return tasks.isEmpty();
  }

  /** Returns how it has ended; empty while it runs. */
  Optional<ExitStatus> status() {
    return Optional.ofNullable(status);
  }

  /** Adds what to do when it exits or is killed, which must not wait. */
  void atExit(Runnable action) {
    atExit.add(action);
  }

  /** Replaces its program, or fails as execve(2) does. */
  void exec(Call call, String path, long arguments, long environment) throws IOException {
    kernel.exec(call, path, arguments, environment);
    List.copyOf(tasks).stream().filter(task -> task != call.task()).forEach(this::removeTask);
    call.task().becomeFirst();
    name = Struct.printable(Command.nameOf(path));
    call.task().setName(Command.nameOf(path));
    hasExecuted = true;
    Path program = kernel.programOf(this);
    isGo = Unsimulated.get(() -> GoClock.isGo(program));
    if (isGo && !kernel.spawner().trapsCycleCounter()) {
      Unsimulated.run(() -> Cpu.CURRENT.hideCounterFromGo(call.task().tracee(), program));
    }
    monitor = Optional.empty();
    descriptors.closeForExec();
    signals.forgetHandlers();
    kernel.wakeReady();
    kernel.executed(call.task(), path);
  }

  /** Ends it, and tells its parent. */
  void exit(ExitStatus how) {
    status = how;
    destroy();
    for (LinuxProcess child : children()) {
      child.parent = subreaper().or(this::init).orElse(null);
      child.status().ifPresent(child::tellParent);
      child.parentDeathSignal.ifPresent(child.signals::send);
    }
    if (parent != null && (how.isCrash() || (!how.isSignal() && how.shellCode() != 0))) {
      parent.failedCalls.addOfChild(failedCalls.beforeEnd(kernel.now()), kernel.now());
    }
    tellParent(how);
    kernel.processes().removeIf(process -> process.isEnded() && process.parent == null);
    kernel.wakeReady();
    kernel.ended(this, how);
  }

  private void tellParent(ExitStatus how) {
    if (parent != null) {
      parent.childExits++;
      parent.signals.send(Signal.ofChild(id, how));
      if (parent.signals.disownsChildren()) {
        parent = null;
      }
    }
  }

  /** The other threads of the process end too, so none of them may take the wake-up. */
  private void abandonLocks() {
    kernel.futexes().forgetWaiters(this);
    tasks.forEach(kernel.futexes()::abandonLocks);
  }

  /** Kills the real process, and closes what it had open. */
  void destroy() {
    if (!isEnded()) {
      abandonLocks();
      tasks.get(0).tracee().killProcess(tasks.stream().map(Task::tracee).toList());
      List.copyOf(tasks).forEach(this::removeTask);
      descriptors.closeAll();
      atExit.forEach(Runnable::run);
    }
  }
}
