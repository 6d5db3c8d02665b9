package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.linux.ptrace.Sys;
import dev.ordeal.simulator.linux.ptrace.Tracee;
import dev.ordeal.simulator.linux.ptrace.TracingException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * Starts the processes that the harness asks a kernel for: the first one, and each {@link Exec}.
 */
final class Launches {
  private static final int NOT_EXECUTABLE = 126;
  private static final int NOT_FOUND = 127;

  private final HostKernel kernel;
  private final HostFiles files;
  private final Command command;
  private final int firstId;
  private final List<Execution> executions = new ArrayList<>();

  /** Starts the executions that were asked for before the first process existed. */
  private final List<Runnable> early = new ArrayList<>();

  private boolean hasSpawned;
  private boolean closed;

  Launches(HostKernel kernel, HostFiles files, Command command) {
    this.kernel = kernel;
    this.files = files;
    this.command = command;
    firstId = kernel.nextId();
  }

  int firstId() {
    return firstId;
  }

  void startFirst(List<Description> streams, ProgramOutput output) {
    kernel.startThread(
        command.name(),
        () -> {
          if (closed) {
            return;
          }
          Task task = spawn(firstId, streams);
          early.forEach(Runnable::run);
          if (files.container().isPresent()) {
            task.process().beginSession();
            if (streams.get(0) instanceof Terminal.End end) {
              end.terminal().offerTo(task.process());
            }
          }
          try {
            run(task, command);
          } catch (IOException e) {
            if (files.container().isEmpty()) {
              throw new TracingException(e.getMessage());
            }
            fail(task, e, output::write);
          }
        });
  }

  Execution start(Exec exec, IntConsumer whenEnded) {
    Execution execution = new Execution(kernel, kernel.nextId(), whenEnded);
    executions.removeIf(each -> each.exitCode().isPresent());
    executions.add(execution);
    if (hasSpawned) {
      begin(exec, execution);
    } else {
      early.add(() -> begin(exec, execution));
    }
    return execution;
  }

  private void begin(Exec exec, Execution execution) {
    kernel.startThread(
        Command.nameOf(exec.command().get(0)),
        () -> {
          if (execution.exitCode().isPresent()) {
            return;
          }
          Task task = spawn(execution.process(), execution.streams());
          task.process().beginSession();
          try {
            run(task, command.beside(exec, files));
          } catch (IOException e) {
            fail(task, e, execution::complain);
          }
        });
  }

  private Task spawn(int id, List<Description> streams) {
    Tracing.watchdog();
    if (!hasSpawned) {
      Tracing.spawner().confine();
      hasSpawned = true;
    }
    Tracee tracee = Tracing.spawn(kernel.disk().directory(), kernel.table().filter());
    if (!Tracing.spawner().fixesAddresses()) {
      kernel.note(
          "this machine forbids fixed addresses, so a seed may not repeat its run; in Docker, use --security-opt seccomp=unconfined");
    }
    LinuxProcess process = new LinuxProcess(kernel, id, tracee.process());
    for (int number = 0; number < streams.size(); number++) {
      process.descriptors().put(number, streams.get(number), false);
    }
    return process.addTask(id, tracee);
  }

  private void run(Task task, Command what) throws IOException {
    Call call = new Call(task, Sys.EXECVE);
    files
        .container()
        .ifPresent(own -> task.process().limits().enter(call, own.settings().options()));
    what.exec(kernel.files(), call, files.owner());
    new TaskRunner(task).run();
  }

  /** Ends a process whose command cannot be started, with Docker's codes. */
  private static void fail(Task task, IOException why, Consumer<byte[]> errors) {
    errors.accept(Struct.encode(why.getMessage() + "\n"));
    task.process()
        .exit(ExitStatus.exited(why instanceof FileNotFoundException ? NOT_FOUND : NOT_EXECUTABLE));
  }

  void ended(LinuxProcess process, ExitStatus status) {
    executions.stream()
        .filter(each -> each.process() == process.id())
        .forEach(each -> each.ended(status.shellCode()));
  }

  /** Called when all processes are gone. */
  void close() {
    closed = true;
    executions.forEach(Execution::programEnded);
    if (hasSpawned) {
      Tracing.spawner().release();
    }
  }
}
