package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Cpu;
import dev.ordeal.simulator.linux.ptrace.Sys;
import java.io.IOException;

/** Calls that work on any descriptor, and those that create pipes and event counters. */
final class DescriptorCalls {
  private static final int F_DUPFD = 0;
  private static final int F_GETFD = 1;
  private static final int F_SETFD = 2;
  private static final int F_DUPFD_CLOEXEC = 1030;
  private static final int FD_CLOEXEC = 1;
  private static final int FIONCLEX = 0x5450;
  private static final int FIOCLEX = 0x5451;
  private static final int CLOSE_RANGE_CLOEXEC = 4;
  private static final int EFD_SEMAPHORE = 1;

  void register(CallTable table) {
    table.simulate(Sys.READ, call -> call.description(0).read(call, IoVector.single(call)));
    table.simulate(Sys.READV, call -> call.description(0).read(call, IoVector.several(call)));
    table.simulate(Sys.WRITE, call -> call.description(0).write(call, IoVector.single(call)));
    table.simulate(Sys.WRITEV, call -> call.description(0).write(call, IoVector.several(call)));
    table.simulate(Sys.CLOSE, this::close);
    table.simulate(Sys.CLOSE_RANGE, this::closeRange);
    table.simulate(Sys.DUP, call -> duplicate(call, false));
    table.simulate(Sys.DUP2, call -> duplicate(call, false));
    table.simulate(Sys.DUP3, call -> duplicate(call, call.has(2, Description.O_CLOEXEC)));
    table.simulate(Sys.FCNTL, this::control);
    table.simulate(Sys.IOCTL, this::ioctl);
    table.simulate(Sys.PIPE, call -> pipe(call, 0));
    table.simulate(Sys.PIPE2, call -> pipe(call, call.intArg(1)));
    table.simulate(Sys.EVENTFD, call -> eventCounter(call, 0));
    table.simulate(Sys.EVENTFD2, call -> eventCounter(call, call.intArg(1)));
  }

  private long close(Call call) throws IOException {
    if (call.descriptors().find(call.intArg(0)).orElse(null) instanceof RegularFile file) {
      Unsimulated.run(() ->
          Cpu.CURRENT.beforeClose(call.task().tracee(), call.intArg(0), file.inode.name.text()));
    }
    call.descriptors().remove(call.intArg(0));
    return call.pass();
  }

  private long closeRange(Call call) {
    Errno.check(call.run());
    Descriptors descriptors = call.descriptors();
    for (int number : descriptors.numbers()) {
      if (number < Integer.toUnsignedLong(call.intArg(0))
          || number > Integer.toUnsignedLong(call.intArg(1))) {
        continue;
      }
      if (call.has(2, CLOSE_RANGE_CLOEXEC)) {
        descriptors.setClosesOnExec(number, true);
      } else {
        descriptors.remove(number);
      }
    }
    return 0;
  }

  private long duplicate(Call call, boolean closesOnExec) {
    Description description = call.description(0);
    int number = (int) Errno.check(call.run());
    if (number != call.intArg(0)) {
      call.descriptors().put(number, description, closesOnExec);
    }
    return number;
  }

  private long control(Call call) throws IOException {
    return switch (call.intArg(1)) {
      case F_DUPFD -> duplicate(call, false);
      case F_DUPFD_CLOEXEC -> duplicate(call, true);
      case F_GETFD -> call.descriptors().closesOnExec(call.intArg(0)) ? FD_CLOEXEC : 0;
      case F_SETFD -> setClosesOnExec(call, call.has(2, FD_CLOEXEC));
      default -> call.description(0).control(call);
    };
  }

  private long ioctl(Call call) throws IOException {
    return switch (call.intArg(1)) {
      case FIOCLEX -> setClosesOnExec(call, true);
      case FIONCLEX -> setClosesOnExec(call, false);
      default -> call.description(0).ioctl(call);
    };
  }

  private long setClosesOnExec(Call call, boolean closes) {
    call.descriptors().setClosesOnExec(call.intArg(0), closes);
    return call.pass();
  }

  private long pipe(Call call, int flags) {
    Pipe pipe = new Pipe(call.kernel());
    call.memory().writeInt(call.arg(0), pipe.end(Description.O_RDONLY).open(call, flags));
    call.memory()
        .writeInt(call.arg(0) + Integer.BYTES, pipe.end(Description.O_WRONLY).open(call, flags));
    return 0;
  }

  private long eventCounter(Call call, int flags) {
    return new EventCounter(
            call.kernel(), Integer.toUnsignedLong(call.intArg(0)), (flags & EFD_SEMAPHORE) != 0)
        .open(call, flags);
  }
}
