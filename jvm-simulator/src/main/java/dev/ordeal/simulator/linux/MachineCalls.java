package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Cpu;
import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.linux.ptrace.Sys;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Calls about the machine, and for random numbers. No answer depends on the real machine. */
final class MachineCalls {
  static final String RELEASE = "6.1.0";
  static final int RUSAGE_BYTES = 144;
  static final long MEMORY_BYTES = 8L << 30;

  private static final int MOST_RANDOM_BYTES = 1 << 25;
  private static final int UTSNAME_FIELD_BYTES = 65;
  private static final int SYSINFO_BYTES = 112;
  private static final int SYSINFO_TOTAL_RAM = 32;
  private static final int SYSINFO_MEMORY_UNIT = 104;

  static final int PR_SET_PDEATHSIG = 1;
  private static final int PR_GET_PDEATHSIG = 2;
  private static final int PR_GET_DUMPABLE = 3;
  private static final int PR_SET_DUMPABLE = 4;
  private static final int PR_SET_NAME = 15;
  private static final int PR_GET_NAME = 16;
  private static final int PR_SET_TIMERSLACK = 29;
  private static final int PR_SET_CHILD_SUBREAPER = 36;
  private static final int PR_SET_THP_DISABLE = 41;
  private static final int PR_GET_THP_DISABLE = 42;
  private static final int PR_SET_VMA = 0x5356_4d41;

  private final Kernel kernel;

  MachineCalls(Kernel kernel) {
    this.kernel = kernel;
  }

  void register(CallTable table) {
    table.simulate(Sys.GETRANDOM, this::random);
    SchedulingCalls.register(table);
    table.simulate(Sys.GETRUSAGE, call -> call.reply(1, new byte[RUSAGE_BYTES]));
    table.simulate(Sys.TIMES, this::times);
    table.ignore(Sys.IOPRIO_SET, Sys.IOPRIO_GET);
  }

  /** Adds the calls that would show the real machine's name, memory and limits. */
  void registerIdentity(CallTable table) {
    table.simulate(Sys.UNAME, this::names);
    table.simulate(Sys.SYSINFO, this::information);
    ResourceLimits.register(table);
    if (kernel.isContainer()) {
      SeccompCalls.register(table);
    }
    table.simulate(Sys.PRCTL, this::control);

    table.harmless(Sys.BRK, Sys.ARCH_PRCTL, Sys.SCHED_GET_PRIORITY_MIN, Sys.SCHED_GET_PRIORITY_MAX);
    table.ignore(Sys.MLOCK, Sys.MLOCK2, Sys.MUNLOCK, Sys.MLOCKALL, Sys.MUNLOCKALL);
    table.fail(Errno.EPERM, Sys.PERF_EVENT_OPEN);
    table.fail(Errno.ENOSYS, Sys.GET_MEMPOLICY, Sys.SET_MEMPOLICY, Sys.MBIND);
    table.fail(Errno.ENOSYS, Sys.PKEY_ALLOC);
  }

  private long random(Call call) {
    int count = (int) Math.min(call.arg(1) & Long.MAX_VALUE, MOST_RANDOM_BYTES);
    call.memory().write(call.arg(0), kernel.randomBytes(count));
    return count;
  }

  private long names(Call call) {
    ByteArrayOutputStream struct = new ByteArrayOutputStream();
    for (String field :
        List.of("Linux", kernel.hostName(), RELEASE, "#1", Cpu.CURRENT.abi().machine(), "(none)")) {
      struct.writeBytes(Arrays.copyOf(Struct.text(field), UTSNAME_FIELD_BYTES));
    }
    return call.reply(0, struct.toByteArray());
  }

  private long information(Call call) {
    return call.reply(
        0,
        Struct.of(SYSINFO_BYTES)
            .putLong(kernel.clocks().monotonic() / TimeStruct.SECOND)
            .put(SYSINFO_TOTAL_RAM, Struct.longs(MEMORY_BYTES, MEMORY_BYTES / 2))
            .putInt(SYSINFO_MEMORY_UNIT, 1)
            .array());
  }

  private long times(Call call) {
    call.reply(0, Struct.longs(0, 0, 0, 0));
    return kernel.clocks().ticks();
  }

  private long control(Call call) {
    OptionalLong answer = call.credentials().capabilities().control(call);
    if (answer.isEmpty() && kernel.isContainer()) {
      answer = SeccompCalls.control(call);
    }
    if (answer.isPresent()) {
      return answer.getAsLong();
    }
    return switch (call.intArg(0)) {
      case PR_SET_NAME -> {
        call.task().setName(call.memory().readText(call.arg(1), Task.NAME_BYTES));
        yield 0;
      }
      case PR_GET_NAME ->
          call.reply(
              1,
              Arrays.copyOf(
                  call.task().name().getBytes(StandardCharsets.ISO_8859_1), Task.NAME_BYTES + 1));
      case PR_SET_PDEATHSIG -> signalAtParentsEnd(call.process(), call.intArg(1));
      case PR_GET_PDEATHSIG ->
          call.reply(
              1, Struct.ints(call.process().parentDeathSignal().map(Signal::number).orElse(0)));
      case PR_SET_CHILD_SUBREAPER -> {
        call.process().setSubreaper(call.arg(1) != 0);
        yield 0;
      }
      case PR_GET_DUMPABLE -> 1;
      case PR_SET_DUMPABLE, PR_SET_TIMERSLACK, PR_SET_THP_DISABLE, PR_GET_THP_DISABLE, PR_SET_VMA ->
          0;
      default -> throw kernel.refuse("prctl " + call.intArg(0), Errno.EINVAL);
    };
  }

  static long signalAtParentsEnd(LinuxProcess process, int number) {
    if (number < 0 || number > Signal.LAST) {
      throw Errno.EINVAL.error();
    }
    process.setParentDeathSignal(
        number == 0
            ? Optional.empty()
            : Optional.of(new Signal(number, Signal.SI_USER, process.parentId(), 0)));
    return 0;
  }
}
