package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Cpu;
import dev.ordeal.simulator.linux.ptrace.Ptrace;
import dev.ordeal.simulator.linux.ptrace.Registers;
import dev.ordeal.simulator.linux.ptrace.SpinWatchdog;
import dev.ordeal.simulator.linux.ptrace.Stop;
import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.linux.ptrace.Sys;
import dev.ordeal.simulator.linux.ptrace.Tracee;
import dev.ordeal.simulator.linux.ptrace.TracingException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The body of the simulated thread behind a task: it runs the real thread to its next stop, and
 * deals with that.
 */
final class TaskRunner {

  private static final long YIELD_NANOS = 5_000;
  private static final int MOST_YIELD_DOUBLINGS = 10;
  private static final long SPIN_REST_NANOS = 1_000_000;

  /** A thread may spin for one that a fault holds, so its count stays below the kernel's limit. */
  private static final int MOST_SPINS_BESIDE_STALL = 12;

  private static final int SI_CODE = 8;

  private final Task task;
  private final Kernel kernel;
  private final Registers registers;
  private final LoaderProbes probes = new LoaderProbes();
  private SpinWatchdog.Run run;
  private int yields;
  private int spins;
  private int seenProgress;

  TaskRunner(Task task) {
    this.task = task;
    this.kernel = task.kernel();
    this.registers = task.tracee().registers();
  }

  /** Runs the task until a {@link TaskEndedException} ends it. */
  void run() {
    try {
      serve();
    } finally {
      endRun();
    }
  }

  private void serve() {
    Stop stop = resume();
    while (true) {
      if (stop.event() == Stop.SECCOMP) {
        stop = atCall();
      } else if (stop.isAtCall()) {
        stop = atHarmlessCall();
      } else if (stop.signal() == Signal.SIGSTOP) {
        stop = atLongRun();
      } else if (stop.signal() == Signal.SIGPIPE) {
        stop = letRun(Tracee::proceed); // RealFileCalls has sent a simulated one.
      } else {
        stop = atFault(stop.signal());
      }
    }
  }

  private Stop atCall() {
    if (task.takeFirstCall() && kernel instanceof HostKernel && !task.process().isGo()) {
      Cpu.CURRENT.atFirstCall(task.tracee());
    }
    long number = registers.get(Registers.CALL);
    Optional<Sys> known = Sys.of(number);
    Optional<Call> call = known.map(sys -> new Call(task, sys));
    int tries = kernel instanceof HostKernel ? call.map(probes::weigh).orElse(1) : 1;
    if (tries == 0) {
      endRun();
    } else if (known.filter(kernel.table()::isFree).isEmpty()) {
      spins = 0;
      for (int n = 1; n < tries; n++) {
        work();
        task.process().progress().addTry();
        work();
      }
      work();
      if (known.isPresent()) {
        kernel.beforeCall(task, known.get());
      }
    }
    long result =
        call.isPresent()
            ? answer(call.get())
            : kernel.refuse("the system call " + number, Errno.ENOSYS).result();
    if (tries > 0) {
      call.ifPresent(task.process().progress()::add);
    }
    if (call.isPresent() && call.get().isPassed()) {
      return letRun(Tracee::proceed);
    }
    if (result != Errno.EINTR.result()) {
      task.signals().useRealMask();
    }
    if (result != Errno.ERESTARTSYS.result()) {
      registers.set(Registers.RESULT, result);
    } else if (task.signals()
        .next()
        .map(signal -> action(signal.number()).has(SignalAction.SA_RESTART))
        .orElse(true)) {
      registers.repeatCall(number);
    } else {
      registers.set(Registers.RESULT, Errno.EINTR.result());
    }
    return resume();
  }

  private void work() {
    endRun();
    if (seenProgress != task.process().progress().count()) {
      seenProgress = task.process().progress().count();
      kernel.progressed();
    }
    kernel.worked();
  }

  private long answer(Call call) {
    // A thread that does nothing but yield waits for something, and may do so ever longer.
    if (call.sys() == Sys.SCHED_YIELD) {
      rest(YIELD_NANOS << Math.min(yields++, MOST_YIELD_DOUBLINGS));
    } else {
      yields = 0;
    }
    return answer(call, kernel.table()::answer);
  }

  /** Returns the result or the negated error number of a call, and records it. */
  static long answer(Call call, CallTable.Handler handler) {
    long result;
    try {
      result = handler.answer(call);
    } catch (ErrnoException e) {
      result = e.result();
      e.refusal().ifPresent(what -> call.setGap("refuses " + what));
    } catch (IOException e) {
      throw new UncheckedIOException(call.sys() + " failed: " + e, e);
    }
    if (result == Errno.EMFILE.result()) {
      call.process().limits().ranOutOfDescriptors(call);
    }
    CallLog.add(call, result);
    call.process().failedCalls().add(call, result);
    return result;
  }

  /** While a signal is pending, the thread stops around every call, since that may unblock it. */
  private Stop atHarmlessCall() {
    return Cpu.CURRENT.entersCall(registers) ? letRun(Tracee::proceed) : resume();
  }

  /**
   * The watchdog stops a thread at any place, so nothing may change here unless the thread spins.
   */
  private Stop atLongRun() {
    if (!kernel.mustRest(task, run.usedNanos(), spins)) {
      return letRun(Tracee::proceed);
    }
    endRun();
    if (kernel.holdsThread()) {
      spins = Math.min(spins, MOST_SPINS_BESIDE_STALL);
    }
    rest(SPIN_REST_NANOS << spins++);
    return resume();
  }

  private Stop atFault(int signal) {
    byte[] info = task.tracee().signalInfo();
    if (code(info) <= Signal.SI_USER || (Signal.bit(signal) & Signal.CRASHES) == 0) {
      throw new TracingException("it got " + Signal.name(signal) + " from outside the simulation");
    }
    if (signal == Signal.SIGSEGV && Cpu.CURRENT.emulateFeatures(task.tracee())) {
      return letRun(Tracee::resume);
    }
    work();
    return signal == Signal.SIGSEGV
            && Cpu.CURRENT.emulateCounter(task.tracee(), kernel.clocks().monotonic())
        ? resume()
        : deliver(signal, info);
  }

  private void rest(long nanos) {
    task.awaitUninterruptibly(task.signals()::interrupt, kernel.clocks().after(nanos));
  }

  private Stop resume() {
    Optional<Signal> signal = task.signals().takeNext();
    return signal.isPresent()
        ? deliver(signal.get().number(), signal.get().info(task.process().senderOf(signal.get())))
        : letRun(Tracee::resume);
  }

  private Stop deliver(int signal, byte[] info) {
    SignalAction action = action(signal);
    long mask = task.signals().mask();
    if (!action.hasHandler()) {
      throw die(signal);
    }
    if ((Signal.bit(signal) & Signal.CRASHES) != 0) {
      task.process().failedCalls().beforeCrashHandler(kernel.now());
    }
    if (action.has(SignalAction.SA_RESETHAND)) {
      task.process().signals().setAction(signal, SignalAction.DEFAULT);
    }
    long stack = registers.get(Registers.STACK);
    long place = registers.get(Registers.INSTRUCTION);
    Stop stop =
        letRun((tracee, until) -> tracee.deliver(signal, info, action.bytes(), mask, until));
    if (signal == Signal.SIGSEGV
        && stop.signal() == signal
        && registers.get(Registers.STACK) == stack
        && registers.get(Registers.INSTRUCTION) == place
        && code(task.tracee().signalInfo()) == Signal.SI_KERNEL) {
      throw die(signal); // The stack has no room for the handler.
    }
    return stop;
  }

  private TaskEndedException die(int signal) {
    endRun();
    task.process().exit(ExitStatus.killedBy(signal));
    return new TaskEndedException();
  }

  private static int code(byte[] signalInfo) {
    return Struct.wrap(signalInfo).getInt(SI_CODE);
  }

  private SignalAction action(int signal) {
    return task.process().signals().action(signal);
  }

  private Stop letRun(BiFunction<Tracee, Ptrace.Until, Stop> how) {
    Tracee tracee = task.tracee();
    if (run == null) {
      kernel.clocks().publish();
      run = kernel.watchdog().begin(tracee);
    }
    task.signals().useRealMask();
    Ptrace.Until until = task.signals().arePending() ? Ptrace.Until.CALL : Ptrace.Until.EVENT;
    return kernel.inTracer(() -> how.apply(tracee, until));
  }

  private void endRun() {
    if (run != null) {
      run = null;
      kernel.watchdog().end();
      kernel.clocks().collect();
    }
  }
}
