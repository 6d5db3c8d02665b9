package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Abi;
import dev.ordeal.simulator.linux.ptrace.Cpu;
import dev.ordeal.simulator.linux.ptrace.Ptrace;
import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.linux.ptrace.Sys;
import dev.ordeal.simulator.linux.ptrace.Tracee;
import dev.ordeal.simulator.linux.ptrace.TracingException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Calls that start, replace, end and wait for threads and processes. */
final class ProcessCalls {
  private static final Abi.CloneArguments CLONING = Cpu.CURRENT.abi().cloning();
  private static final long EXIT_SIGNAL_BITS = 0xff;
  private static final long CLONE_VM = 0x100;
  private static final long CLONE_FS = 0x200;
  private static final long CLONE_FILES = 0x400;
  private static final long CLONE_SIGHAND = 0x800;
  private static final long CLONE_VFORK = 0x4000;
  private static final long CLONE_PARENT = 0x8000;
  private static final long CLONE_THREAD = 0x1_0000;
  private static final long CLONE_SYSVSEM = 0x4_0000;
  private static final long CLONE_SETTLS = 0x8_0000;
  private static final long CLONE_PARENT_SETTID = 0x10_0000;
  private static final long CLONE_CHILD_CLEARTID = 0x20_0000;
  private static final long CLONE_DETACHED = 0x40_0000;
  private static final long CLONE_CHILD_SETTID = 0x100_0000;

  /** A thread has all of these flags, and a process none. */
  private static final long OF_THREAD = CLONE_THREAD | CLONE_FS | CLONE_FILES | CLONE_SIGHAND;

  private static final long REAL_FLAGS = OF_THREAD | CLONE_VM | CLONE_SYSVSEM | CLONE_SETTLS;
  private static final long SIMULATED_FLAGS =
      EXIT_SIGNAL_BITS
          | CLONE_VFORK
          | CLONE_DETACHED
          | CLONE_PARENT_SETTID
          | CLONE_CHILD_SETTID
          | CLONE_CHILD_CLEARTID;
  private static final int WNOHANG = 1;
  private static final int WNOWAIT = 0x100_0000;
  private static final int P_ALL = 0;
  private static final int P_PID = 1;
  private static final int P_PGID = 2;
  private static final int ANY_CHILD = -1;

  /** Keeps a server from filling the real machine. Other nodes may have a thread per message. */
  private static final int MOST_TASKS = 2000;

  private final Kernel kernel;
  private final FutexCalls futexes;

  ProcessCalls(Kernel kernel, FutexCalls futexes) {
    this.kernel = kernel;
    this.futexes = futexes;
  }

  void register(CallTable table) {
    table.simulate(Sys.CLONE, call -> fork(call, call.arg(0), call.arg(1)));
    table.simulate(Sys.FORK, call -> fork(call, 0, 0));
    table.simulate(Sys.VFORK, call -> fork(call, CLONE_VM | CLONE_VFORK, 0));
    table.simulate(Sys.EXECVE, this::exec);
    table.simulate(Sys.EXIT, this::exitThread);
    table.simulate(Sys.EXIT_GROUP, this::exit);
    table.simulate(Sys.WAIT4, this::wait4);
    table.simulate(Sys.WAITID, this::waitId);
    table.simulate(Sys.SCHED_YIELD, call -> 0); // TaskRunner has let it rest.
    table.simulate(Sys.GETPID, call -> call.process().id());
    table.simulate(Sys.GETTID, call -> call.task().id());
    table.simulate(Sys.GETPPID, call -> call.process().parentId());
    table.simulate(Sys.GETPGRP, call -> call.process().group());
    table.simulate(Sys.GETPGID, call -> named(call).group());
    table.simulate(Sys.GETSID, call -> named(call).session());
    table.simulate(Sys.SETPGID, this::setGroup);
    table.simulate(Sys.SETSID, this::beginSession);
    table.simulate(Sys.SET_TID_ADDRESS, this::setIdAddress);
    table.fail(Errno.ENOSYS, Sys.CLONE3, Sys.PIDFD_OPEN);
  }

  private long fork(Call call, long flags, long stack) {
    boolean isThread = (flags & CLONE_THREAD) != 0;
    if ((flags & ~(REAL_FLAGS | SIMULATED_FLAGS)) != 0
        || (flags & OF_THREAD) != (isThread ? OF_THREAD : 0)) {
      throw kernel.refuse("clone with the flags 0x" + Long.toHexString(flags), Errno.EINVAL);
    }
    if (kernel instanceof HostKernel && kernel.tasks().size() >= MOST_TASKS) {
      throw kernel.refuse("more than " + MOST_TASKS + " threads in a program", Errno.EAGAIN);
    }
    // Each real process is a child of this JVM, so programs get no real SIGCHLD and leave no
    // zombies.
    Tracee tracee =
        call.task()
            .tracee()
            .fork((flags & REAL_FLAGS) | CLONE_PARENT, stack, call.arg(CLONING.threadPointer()))
            .orElseThrow(() ->
                new TracingException("the real machine cannot start another process or thread"));
    int id = kernel.nextId();
    LinuxProcess process = isThread ? call.process() : call.process().fork(id, tracee.process());
    Task child = process.addTask(id, tracee);
    child.inheritName(call.task());
    child.setNice(call.task().nice());
    child.setAffinity(call.task().affinity());
    kernel.startThread(process.name(), () -> new TaskRunner(child).run());
    if ((flags & CLONE_PARENT_SETTID) != 0) {
      call.memory().writeInt(call.arg(2), id);
    }
    if ((flags & CLONE_CHILD_SETTID) != 0) {
      child.memory().writeInt(call.arg(CLONING.childId()), id);
    }
    if ((flags & CLONE_CHILD_CLEARTID) != 0) {
      child.setIdAddress(call.arg(CLONING.childId()));
    }
    if ((flags & CLONE_VFORK) != 0) {
      call.task()
          .awaitUninterruptibly(() -> process.hasExecuted() || process.isEnded(), Deadline.NEVER);
    }
    return id;
  }

  private long exec(Call call) throws IOException {
    String path = call.memory().readText(call.arg(0));
    call.mention(path);
    call.process().exec(call, path, call.arg(1), call.arg(2));
    Thread.currentThread().setName(call.process().name());
    return 0;
  }

  private long exitThread(Call call) {
    Task task = call.task();
    if (call.process().tasks().size() == 1) {
      return exit(call);
    }
    futexes.abandonLocks(task);
    Tracee tracee = task.tracee();
    if (tracee.ptrace().writeMemory(tracee.id(), task.idAddress(), new byte[Integer.BYTES])) {
      futexes.wakeJoiner(task);
    }
    tracee.exit();
    call.process().removeTask(task);
    throw new TaskEndedException();
  }

  private long exit(Call call) {
    call.process().exit(ExitStatus.exited(call.intArg(0)));
    throw new TaskEndedException();
  }

  private long wait4(Call call) {
    Optional<LinuxProcess> child = awaitChild(call, call.intArg(0), call.intArg(2));
    if (child.isEmpty()) {
      return 0;
    }
    call.reply(1, Struct.ints(child.get().status().orElseThrow().bits()));
    call.reply(3, new byte[MachineCalls.RUSAGE_BYTES]);
    return child.get().id();
  }

  private long waitId(Call call) {
    int target =
        switch (call.intArg(0)) {
          case P_ALL -> ANY_CHILD;
          case P_PID -> call.intArg(1);
          case P_PGID -> -call.intArg(1);
          default -> throw Errno.EINVAL.error();
        };
    call.reply(
        2,
        awaitChild(call, target, call.intArg(3))
            .map(child ->
                Signal.ofChild(child.id(), child.status().orElseThrow())
                    .info(child.credentials().users().real()))
            .orElse(new byte[Ptrace.SIGNAL_INFO_BYTES]));
    return call.reply(4, new byte[MachineCalls.RUSAGE_BYTES]);
  }

  private Optional<LinuxProcess> awaitChild(Call call, int target, int options) {
    LinuxProcess parent = call.process();
    while (true) {
      List<LinuxProcess> children =
          parent.children().stream()
              .filter(child -> target == ANY_CHILD || parent.means(target, child))
              .toList();
      if (children.isEmpty()) {
        throw Errno.ECHILD.error();
      }
      Optional<LinuxProcess> ended = children.stream().filter(LinuxProcess::isEnded).findFirst();
      if ((options & WNOWAIT) == 0) {
        ended.ifPresent(kernel.processes()::remove);
      }
      if (ended.isPresent() || (options & WNOHANG) != 0) {
        return ended;
      }
      int exits = parent.childExits();
      call.task().await(() -> parent.childExits() != exits);
    }
  }

  /** Returns the process in the first argument, where 0 is the caller. */
  private LinuxProcess named(Call call) {
    return call.intArg(0) == 0
        ? call.process()
        : kernel.processes().stream()
            .filter(each -> each.id() == call.intArg(0))
            .findFirst()
            .orElseThrow(Errno.ESRCH::error);
  }

  private long setGroup(Call call) {
    LinuxProcess process = named(call);
    process.setGroup(call.intArg(1) == 0 ? process.id() : call.intArg(1));
    return 0;
  }

  private long beginSession(Call call) {
    if (call.process().group() == call.process().id()) {
      throw Errno.EPERM.error();
    }
    call.process().beginSession();
    return call.process().id();
  }

  private long setIdAddress(Call call) {
    call.task().setIdAddress(call.arg(0));
    return call.task().id();
  }
}
