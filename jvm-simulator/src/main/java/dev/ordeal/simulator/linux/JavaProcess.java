package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.linux.ptrace.Sys;
import dev.ordeal.simulator.process.SimulatedProcess;
import dev.ordeal.simulator.thread.CurrentLoop;
import dev.ordeal.simulator.thread.Sandbox;
import dev.ordeal.simulator.thread.SimulatedThread;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A container's process that has executed {@code java}, and stands at its first instruction.
 *
 * <p>If the JVM simulator hosts the program, the real process never moves. It keeps the id, user
 * and descriptors, takes the signals, and makes the program's {@link JavaCall}s.
 */
public final class JavaProcess implements Sandbox {
  /** Decides how a process goes on. Unless it is hosted, the image's JVM starts afterwards. */
  public interface Listener {
    void starts(JavaProcess process) throws IOException;
  }

  private static final SignalAction HANDLED = new SignalAction(Long.MAX_VALUE, 0, 0, 0);

  private final HostKernel kernel;
  private final Task task;
  private final String path;
  private final List<String> arguments;
  private final List<String> variables;
  private final JavaFiles files = new JavaFiles(this);
  private final JavaSignals signals = new JavaSignals(this);
  private final JavaResolver resolver;
  private Consumer<String> onRefusal = why -> {};
  private OptionalInt exitCode = OptionalInt.empty();

  JavaProcess(HostKernel kernel, Task task, String path) throws IOException {
    this.kernel = kernel;
    this.task = task;
    this.path = path;
    arguments = words("cmdline");
    variables = words("environ");
    resolver = new JavaResolver(kernel);
  }

  private List<String> words(String file) throws IOException {
    List<String> all =
        List.of(
            Struct.decode(Unsimulated.get(() -> Files.readAllBytes(inProc(file)))).split("\0", -1));
    return all.subList(0, all.size() - 1);
  }

  Path inProc(String file) {
    return Path.of("/proc/" + task.process().realId(), file);
  }

  /** Returns the process in whose container the calling thread is. */
  public static Optional<JavaProcess> ofCaller() {
    return CurrentLoop.isInSandbox()
        ? Optional.of((JavaProcess) CurrentLoop.get().current().sandbox().orElseThrow())
        : Optional.empty();
  }

  /** Runs work in which the JDK sees the container's files. */
  public <T, E extends Exception> T inside(Unsimulated.Work<T, E> work) throws E {
    return within(Optional.of(this), work);
  }

  static <T, E extends Exception> T within(Optional<Sandbox> sandbox, Unsimulated.Work<T, E> work)
      throws E {
    SimulatedThread thread = CurrentLoop.get().current();
    Optional<Sandbox> before = thread.sandbox();
    thread.setSandbox(sandbox);
    try {
      return work.run();
    } finally {
      thread.setSandbox(before);
    }
  }

  HostKernel kernel() {
    return kernel;
  }

  Task task() {
    return task;
  }

  public int id() {
    return task.process().id();
  }

  public int user() {
    return task.process().credentials().users().real();
  }

  /** Returns whether the container's command has started it, and not a health check or a test. */
  public boolean isOfCommand() {
    return task.process().origin() == kernel.firstProcess();
  }

  /** Returns its command line, which begins with {@code java}. */
  public List<String> arguments() {
    return arguments;
  }

  public Map<String, String> environment() {
    return variables.stream()
        .map(each -> each.split("=", 2))
        .filter(pair -> pair.length == 2)
        .collect(
            Collectors.toMap(
                pair -> pair[0], pair -> pair[1], (first, later) -> first, TreeMap::new));
  }

  public JavaFiles files() {
    return files;
  }

  public JavaSignals signals() {
    return signals;
  }

  public JavaResolver resolver() {
    return resolver;
  }

  /** Begins a system call of the calling thread. */
  public JavaCall call(Sys sys) {
    return new JavaCall(this, sys);
  }

  /** Shows the container a real file or folder, read-only and in no listing. */
  public void mount(String seen, Path real) {
    Mounts mounts = kernel.files().paths().mounts();
    RealPath name =
        new RealPath(RealPath.Area.OUTSIDE, Unsimulated.get(() -> RealPath.textOf(real)));
    if (!mounts.real(seen).equals(name)) {
      mounts.add(seen, name, AttributeCalls.DEVICE, true);
    }
  }

  /** Adds what to do when it exits or is killed, which must not wait. */
  public void atExit(Runnable action) {
    task.process().atExit(action);
  }

  /** Executes {@code java} again, with these options before its own. */
  public void addOptions(List<String> options) throws IOException {
    List<String> all = new ArrayList<>(arguments);
    all.addAll(1, options);
    Call call = new Call(task, Sys.EXECVE);
    task.process()
        .exec(
            call,
            path,
            call.scratch(all.stream().map(Struct::text)),
            call.scratch(variables.stream().map(Struct::text)));
  }

  /**
   * Stands in for a program of the JVM simulator until one of the two ends. Never returns.
   *
   * @param refused told what the program does that needs its own JVM
   */
  public void host(SimulatedProcess program, Consumer<String> refused) {
    onRefusal = refused;
    task.process().markHosted();
    atExit(() -> {
      kernel.tasks().removeIf(each -> each.process() == task.process());
      program.end(SimulatedProcess.KILLED);
      files.closeAll();
    });
    signals.begin();
    while (exitCode.isEmpty()) {
      task.awaitUninterruptibly(
          () -> exitCode.isPresent() || task.signals().interrupt(), Deadline.NEVER);
      for (Signal signal : task.signals().takeNext().stream().toList()) {
        if (!task.process().signals().action(signal.number()).hasHandler()) {
          throw end(ExitStatus.killedBy(signal.number()));
        }
        signals.deliver(signal.number(), program);
      }
    }
    throw end(ExitStatus.exited(exitCode.getAsInt()));
  }

  private TaskEndedException end(ExitStatus status) {
    task.process().exit(status);
    return new TaskEndedException();
  }

  void setHandled(int signal, boolean isHandled) {
    task.process().signals().setAction(signal, isHandled ? HANDLED : SignalAction.DEFAULT);
  }

  /** Hears that the hosted program has ended. */
  public void exited(int code) {
    exitCode = OptionalInt.of(code);
    kernel.wakeReady();
  }

  /** Stops the simulation, since the hosted program needs its own JVM. */
  public void giveUp(String why) {
    onRefusal.accept(why);
  }

  /** Gives up, and returns the exception that keeps the calling thread from going on. */
  public UnsupportedOperationException refuse(String why) {
    giveUp(why);
    return new UnsupportedOperationException(why);
  }
}
