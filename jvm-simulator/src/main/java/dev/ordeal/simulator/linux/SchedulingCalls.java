package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.linux.ptrace.Sys;
import java.util.Arrays;

/** Calls about processors and policies. They check their arguments, but only the seed schedules. */
final class SchedulingCalls {
  private static final int SCHED_OTHER = 0;
  private static final long TIME_SLICE_NANOS = 4_000_000;
  private static final int PRIO_PROCESS = 0;

  /** What {@code getpriority} returns for a nice value of 0. */
  private static final int USUAL_PRIORITY = 20;

  private SchedulingCalls() {}

  static void register(CallTable table) {
    table.simulate(Sys.SCHED_GETAFFINITY, SchedulingCalls::affinity);
    table.simulate(Sys.GETCPU, SchedulingCalls::processor);
    table.simulate(Sys.SCHED_GETPARAM, ofThread(call -> call.reply(1, Struct.ints(0))));
    table.simulate(
        Sys.SCHED_RR_GET_INTERVAL,
        ofThread(call -> call.reply(1, TimeStruct.TIMESPEC.bytes(TIME_SLICE_NANOS))));
    table.simulateForFree(Sys.SCHED_SETAFFINITY, SchedulingCalls::setAffinity);
    table.simulateForFree(Sys.SCHED_GETSCHEDULER, ofThread(call -> SCHED_OTHER));
    table.simulateForFree(Sys.SCHED_SETSCHEDULER, ofThread(call -> 0));
    table.simulateForFree(Sys.SCHED_SETPARAM, ofThread(call -> 0));
    table.simulate(Sys.GETPRIORITY, call -> USUAL_PRIORITY - prioritized(call).nice());
    table.simulateForFree(Sys.SETPRIORITY, SchedulingCalls::setPriority);
  }

  /** Lets a call fail unless the thread that it names exists. */
  private static CallTable.Handler ofThread(CallTable.Handler handler) {
    return call -> {
      call.namedTask();
      return handler.answer(call);
    };
  }

  private static long affinity(Call call) {
    Task task = call.namedTask();
    if (call.intArg(1) < Long.BYTES) {
      throw Errno.EINVAL.error();
    }
    call.memory().write(call.arg(2), Struct.longs(task.affinity().mask()));
    return Long.BYTES;
  }

  /**
   * A server may be set up for a machine with more processors, so it may name any of the first 64.
   * If the mask names none of the host's processors, the affinity stays as it is.
   */
  private static long setAffinity(Call call) {
    Task task = call.namedTask();
    byte[] bytes = call.memory().read(call.arg(2), Math.min(call.intArg(1), Long.BYTES));
    long wanted = Struct.wrap(Arrays.copyOf(bytes, Long.BYTES)).getLong();
    long present = wanted & Affinity.all(call.kernel()).mask();
    if (present != 0) {
      task.setAffinity(new Affinity(present));
    }
    return wanted == 0 ? Errno.EINVAL.result() : 0;
  }

  private static long processor(Call call) {
    call.reply(0, Struct.ints(call.task().affinity().first()));
    return call.reply(1, Struct.ints(0));
  }

  /** The caller stands for a whole group or user. */
  private static Task prioritized(Call call) {
    return call.intArg(0) != PRIO_PROCESS || call.intArg(1) == 0
        ? call.task()
        : call.kernel().task(call.intArg(1)).orElseThrow(Errno.ESRCH::error);
  }

  private static long setPriority(Call call) {
    prioritized(call)
        .setNice(Math.max(-USUAL_PRIORITY, Math.min(USUAL_PRIORITY - 1, call.intArg(2))));
    return 0;
  }
}
