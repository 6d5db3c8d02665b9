package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Ptrace;
import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.linux.ptrace.Sys;
import java.util.List;
import java.util.Optional;

/**
 * Calls that send signals, handle them and wait for them. Only processes of the same program can be
 * reached.
 */
final class SignalCalls {
  private static final int ALL_PROCESSES = -1;
  private static final int NEW_DESCRIPTOR = -1;
  private static final int SSI_STATUS = 40;
  private static final int SI_VALUE = 24;
  private static final int SI_QUEUE = -1;

  /** A signalfd(2), which reads the signals of whoever asks. */
  private static final class SignalReader extends Pollable {
    long set;

    SignalReader(Kernel kernel) {
      super(kernel);
    }

    @Override
    int readiness(Task asking) {
      return (asking.signals().pendingSet() & set) == 0 ? 0 : POLLIN;
    }

    /**
     * Nobody tells it of a signal, so an edge-triggered epoll reports it for as long as one is
     * pending.
     */
    @Override
    long changes() {
      return kernel.now();
    }

    @Override
    long read(Call call, IoVector into) {
      if (into.length() < Ptrace.SIGNAL_INFO_BYTES) {
        throw Errno.EINVAL.error();
      }
      await(call.task(), POLLIN);
      Signal signal = call.task().signals().take(set).orElseThrow();
      return into.scatter(
          Struct.of(Ptrace.SIGNAL_INFO_BYTES)
              .putInt(signal.number())
              .putInt(0)
              .putInt(signal.code())
              .putInt(signal.sender())
              .putInt(call.process().senderOf(signal))
              .putInt(SSI_STATUS, (int) signal.value())
              .array());
    }
  }

  private final Kernel kernel;

  SignalCalls(Kernel kernel) {
    this.kernel = kernel;
  }

  void register(CallTable table) {
    table.simulate(Sys.RT_SIGACTION, this::action);
    table.simulate(Sys.KILL, call -> kill(call, signal(call, 1, Signal.SI_USER)));
    table.simulate(Sys.RT_SIGQUEUEINFO, this::queue);
    table.simulate(Sys.TKILL, call -> killThread(call, 0));
    table.simulate(Sys.TGKILL, call -> killThread(call, 1));
    table.simulate(
        Sys.RT_SIGPENDING,
        call ->
            call.reply(
                0,
                Struct.longs(call.task().signals().pendingSet() & call.task().signals().mask())));
    table.simulate(Sys.PAUSE, this::pause);
    table.simulate(Sys.RT_SIGSUSPEND, this::suspend);
    table.simulate(Sys.RT_SIGTIMEDWAIT, this::timedWait);
    table.harmless(Sys.RT_SIGPROCMASK, Sys.RT_SIGRETURN, Sys.SIGALTSTACK);
  }

  static void registerDescriptors(CallTable table) {
    table.simulate(Sys.SIGNALFD, call -> reader(call, 0));
    table.simulate(Sys.SIGNALFD4, call -> reader(call, call.intArg(3)));
  }

  private long action(Call call) {
    int number = call.intArg(0);
    boolean sets = call.arg(1) != 0;
    if (number < 1
        || number > Signal.LAST
        || (sets && (number == Signal.SIGKILL || number == Signal.SIGSTOP))) {
      throw Errno.EINVAL.error();
    }
    ProcessSignals signals = call.process().signals();
    SignalAction old = signals.action(number);
    if (sets) {
      signals.setAction(
          number, SignalAction.of(call.memory().struct(call.arg(1), SignalAction.BYTES)));
    }
    return call.reply(2, old.bytes());
  }

  /**
   * Returns the signal in an argument; empty for 0, which only asks whether the receiver exists.
   */
  private Optional<Signal> signal(Call call, int index, int code) {
    Signal signal = new Signal(call.intArg(index), code, call.process().id(), 0);
    if (signal.number() < 0 || signal.number() > Signal.LAST) {
      throw Errno.EINVAL.error();
    }
    if (signal.isIn(Signal.STOPPING)) {
      throw kernel.refuse("sending " + Signal.name(signal.number()), Errno.EPERM);
    }
    return signal.number() == 0 ? Optional.empty() : Optional.of(signal);
  }

  private long queue(Call call) {
    long value = call.memory().readLong(call.arg(2) + SI_VALUE);
    return kill(
        call,
        signal(call, 1, SI_QUEUE).map(it -> new Signal(it.number(), SI_QUEUE, it.sender(), value)));
  }

  private long kill(Call call, Optional<Signal> sent) {
    // Docker's init passes signals on to its child.
    int target =
        call.intArg(0) == LinuxProcess.INIT
                && kernel instanceof HostKernel host
                && host.firstProcess() == ProcessIds.BELOW_INIT
            ? host.firstProcess()
            : call.intArg(0);
    List<LinuxProcess> receivers =
        kernel.processes().stream()
            .filter(each ->
                target == ALL_PROCESSES
                    ? each != call.process() && !each.isInit()
                    : call.process().means(target, each))
            .toList();
    List<LinuxProcess> allowed =
        receivers.stream()
            .filter(each -> call.credentials().maySignal(each.credentials()))
            .toList();
    sent.filter(signal -> target == call.intArg(0) || signal.number() != Signal.SIGKILL)
        .ifPresent(signal -> allowed.forEach(each -> each.signals().send(signal)));
    return allowed.isEmpty() ? (receivers.isEmpty() ? Errno.ESRCH : Errno.EPERM).result() : 0;
  }

  private long killThread(Call call, int index) {
    Task receiver = kernel.task(call.intArg(index)).orElseThrow(Errno.ESRCH::error);
    signal(call, index + 1, Signal.SI_TKILL).ifPresent(receiver.signals()::send);
    return 0;
  }

  private long pause(Call call) {
    call.task().awaitUninterruptibly(call.task().signals()::interrupt, Deadline.NEVER);
    return Errno.EINTR.result();
  }

  private long suspend(Call call) {
    call.task().signals().maskDuringCall(call.memory().readLong(call.arg(0)));
    return pause(call);
  }

  private long timedWait(Call call) {
    long set = call.memory().readLong(call.arg(0));
    TaskSignals signals = call.task().signals();
    call.task()
        .await(() -> (signals.pendingSet() & set) != 0, TimeStruct.TIMESPEC.timeOut(call, 2));
    Signal signal = signals.take(set).orElseThrow(Errno.EAGAIN::error);
    call.reply(1, signal.info(call.process().senderOf(signal)));
    return signal.number();
  }

  private static long reader(Call call, int flags) {
    boolean creates = call.intArg(0) == NEW_DESCRIPTOR;
    SignalReader reader =
        creates
            ? new SignalReader(call.kernel())
            : call.description(0, SignalReader.class, Errno.EINVAL);
    reader.set = call.memory().readLong(call.arg(1));
    return creates ? reader.open(call, flags) : call.intArg(0);
  }
}
