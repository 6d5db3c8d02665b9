package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.linux.ptrace.Sys;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Clocks, sleeps and timers. Most looks at the clock go through the vDSO, and never come here. */
final class TimeCalls {
  /** A sleep ends so late, since Go's monitor thread would otherwise wake every 20 microseconds. */
  private static final long SLEEP_SLACK_NANOS = 300_000;

  private static final int CLOCK_MONOTONIC = 1;
  private static final int CLOCK_PROCESS_CPUTIME_ID = 2;
  private static final int CLOCK_THREAD_CPUTIME_ID = 3;
  private static final int TIMER_ABSTIME = 1;
  private static final int ITIMER_REAL = 0;
  private static final int SIGEVENT_BYTES = 20;
  private static final int SIGEV_NONE = 1;
  private static final int SIGEV_THREAD_ID = 4;

  private static final class TimerDescription extends EventCounter {
    final IntervalTimer timer;

    TimerDescription(Kernel kernel, int clock) {
      super(kernel, 0, false);
      timer = new IntervalTimer(kernel, clock, this::add);
    }

    @Override
    int readiness(Task asking) {
      return super.readiness(asking) & POLLIN;
    }

    @Override
    void closed() {
      timer.cancel();
    }
  }

  private final Kernel kernel;
  private final Clocks clocks;

  /** The timers of {@code alarm} and {@code setitimer}, by the id of their process. */
  private final Map<Integer, IntervalTimer> alarms = new TreeMap<>();

  private final Map<Integer, IntervalTimer> timers = new TreeMap<>();
  private int nextTimer;

  TimeCalls(Kernel kernel) {
    this.kernel = kernel;
    this.clocks = kernel.clocks();
  }

  void register(CallTable table) {
    table.simulate(
        Sys.CLOCK_GETTIME,
        call -> call.reply(1, TimeStruct.TIMESPEC.bytes(clocks.read(call.intArg(0)))));
    table.simulate(Sys.CLOCK_GETRES, call -> call.reply(1, TimeStruct.TIMESPEC.bytes(1)));
    table.simulate(
        Sys.GETTIMEOFDAY, call -> call.reply(0, TimeStruct.TIMEVAL.bytes(clocks.wall())));
    table.simulate(Sys.TIME, this::time);
    table.simulate(
        Sys.NANOSLEEP,
        call -> sleep(call, TimeStruct.TIMESPEC.read(call, call.arg(0)), call.arg(1)));
    table.simulate(Sys.CLOCK_NANOSLEEP, this::sleepOnClock);
    table.simulate(Sys.ALARM, this::alarm);
    table.simulate(Sys.SETITIMER, call -> set(call, realTimer(call), TimeStruct.TIMEVAL, 1, false));
    table.simulate(
        Sys.GETITIMER, call -> call.reply(1, realTimer(call).setting(TimeStruct.TIMEVAL)));
    table.simulate(Sys.TIMER_CREATE, this::create);
    table.simulate(
        Sys.TIMER_SETTIME,
        call -> set(call, timer(call), TimeStruct.TIMESPEC, 2, call.has(1, TIMER_ABSTIME)));
    table.simulate(
        Sys.TIMER_GETTIME, call -> call.reply(1, timer(call).setting(TimeStruct.TIMESPEC)));
    table.simulate(Sys.TIMER_DELETE, this::delete);
    table.fail(Errno.EPERM, Sys.SETTIMEOFDAY, Sys.CLOCK_SETTIME);
  }

  static void registerDescriptors(CallTable table) {
    table.simulate(
        Sys.TIMERFD_CREATE,
        call -> new TimerDescription(call.kernel(), call.intArg(0)).open(call, call.intArg(1)));
    table.simulate(Sys.TIMERFD_SETTIME, TimeCalls::setDescription);
    table.simulate(
        Sys.TIMERFD_GETTIME,
        call -> call.reply(1, description(call).timer.setting(TimeStruct.TIMESPEC)));
  }

  private long time(Call call) {
    long seconds = clocks.wall() / TimeStruct.SECOND;
    call.reply(0, Struct.longs(seconds));
    return seconds;
  }

  private long sleepOnClock(Call call) {
    long nanos = TimeStruct.TIMESPEC.read(call, call.arg(2));
    return call.has(1, TIMER_ABSTIME)
        ? sleep(call, nanos - clocks.read(call.intArg(0)), 0)
        : sleep(call, nanos, call.arg(3));
  }

  private long sleep(Call call, long nanos, long remainingAddress) {
    Deadline asked = clocks.after(nanos);
    Task task = call.task();
    kernel.goMonitors().beforeSleep(task, nanos);
    long length = Math.max(kernel.shortestWait(), nanos + kernel.slack(SLEEP_SLACK_NANOS));
    if (!task.awaitUninterruptibly(task.signals()::interrupt, clocks.after(length))
        || clocks.until(asked) == 0) {
      return 0;
    }
    call.memory().writeIfWanted(remainingAddress, TimeStruct.TIMESPEC.bytes(clocks.until(asked)));
    return Errno.EINTR.result();
  }

  private long alarm(Call call) {
    IntervalTimer timer = alarmOf(call.process());
    long left = timer.remainingNanos();
    timer.set(Integer.toUnsignedLong(call.intArg(0)) * TimeStruct.SECOND, false, 0);
    return left == 0 ? 0 : Math.max(1, (left + TimeStruct.SECOND / 2) / TimeStruct.SECOND);
  }

  private IntervalTimer realTimer(Call call) {
    if (call.intArg(0) != ITIMER_REAL) {
      throw refuseProcessorTime();
    }
    return alarmOf(call.process());
  }

  private ErrnoException refuseProcessorTime() {
    return kernel.refuse("timers of processor time", Errno.EINVAL);
  }

  private IntervalTimer alarmOf(LinuxProcess process) {
    return alarms.computeIfAbsent(
        process.id(),
        id -> {
          process.atExit(() -> alarms.remove(id).cancel());
          return new IntervalTimer(
              kernel,
              CLOCK_MONOTONIC,
              count -> process.signals().send(new Signal(Signal.SIGALRM, Signal.SI_KERNEL, 0, 0)));
        });
  }

  /** Sets a timer from an argument, and writes its old setting to the next one. */
  private static long set(
      Call call, IntervalTimer timer, TimeStruct time, int index, boolean absolute) {
    byte[] old = timer.setting(time);
    timer.set(
        time.read(call, call.arg(index) + TimeStruct.BYTES),
        absolute,
        time.read(call, call.arg(index)));
    return call.reply(index + 1, old);
  }

  private static TimerDescription description(Call call) {
    return call.description(0, TimerDescription.class, Errno.EINVAL);
  }

  private static long setDescription(Call call) {
    description(call).clear();
    return set(call, description(call).timer, TimeStruct.TIMESPEC, 2, call.has(1, TIMER_ABSTIME));
  }

  private long create(Call call) {
    int clock = call.intArg(0);
    if (clock < 0 || clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID) {
      throw refuseProcessorTime();
    }
    int id = nextTimer++;
    ByteBuffer event =
        call.arg(1) == 0
            ? Struct.of(SIGEVENT_BYTES).putLong(id).putInt(Signal.SIGALRM).rewind()
            : call.memory().struct(call.arg(1), SIGEVENT_BYTES);
    long value = event.getLong();
    Signal signal = new Signal(event.getInt(), Signal.SI_TIMER, id, value);
    int how = event.getInt();
    int thread = event.getInt();
    LinuxProcess process = call.process();
    IntervalTimer timer =
        new IntervalTimer(
            kernel,
            clock,
            count -> {
              if (how == SIGEV_THREAD_ID) {
                kernel.task(thread).ifPresent(task -> task.signals().send(signal));
              } else if (how != SIGEV_NONE) {
                process.signals().send(signal);
              }
            });
    timers.put(id, timer);
    process.atExit(timer::cancel);
    call.memory().writeInt(call.arg(2), id);
    return 0;
  }

  private IntervalTimer timer(Call call) {
    return Optional.ofNullable(timers.get(call.intArg(0))).orElseThrow(Errno.EINVAL::error);
  }

  private long delete(Call call) {
    timer(call).cancel();
    timers.remove(call.intArg(0));
    return 0;
  }
}
