package dev.ordeal.simulator.thread;

import dev.ordeal.simulator.event.ProgramEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Runs simulated threads and timers, one at a time on the calling thread and in virtual time.
 *
 * <p>A step lets one thread run until it blocks, yields or ends. The seed decides which one. Time
 * passes only between steps, and when a program looks at the clock.
 */
@SuppressWarnings("ReferenceEquality")
public final class ThreadLoop {
  /** A step takes a little time, so that a program cannot do endless work in no time. */
  private static final long STEP_NANOS = 100;

  /** The number of the thread that stands for a visitor. */
  private static final int VISITOR = -1;

  /** Thread ids of a simulation start here, far above those that the JVM gives out. */
  private static final long FIRST_THREAD_ID = 1L << 40;

  /** The JDK asks only a {@link ForkJoinPool} for delays, so this is one, without threads. */
  final class Carrier extends ForkJoinPool {
    Carrier() {
      super(1);
    }

    @Override
    public void execute(Runnable thread) {
      submitted((SimulatedThread) thread);
    }

    /** Overrides a method that {@link ForkJoinPool} has since JDK 25. */
    @SuppressWarnings("MissingOverride")
    public ScheduledFuture<?> schedule(Runnable body, long delay, TimeUnit unit) {
      long nanos = unit.toNanos(delay);
      if (current == null) {
        return ThreadLoop.this.schedule(later(nanos), body);
      }
      ThreadOwner owner = current.owner();
      long timeOut = shortcuts ? current.polling().timeOut(nanos, now) : nanos;
      hasUsedShortcut |= timeOut != nanos;
      long at = later(owner.delayOf(timeOut));
      timeOutOfFirst = current.number() == 0 ? at : timeOutOfFirst;
      return timers.add(at, owner, body);
    }
  }

  private final Carrier carrier = new Carrier();

  /** The JDK submits a thread that is ready once more after it has read its stack. */
  private boolean isDumping;

  private final Interleaving interleaving;
  private final long seed;
  private final SplittableRandom draws;
  private final Map<Long, Integer> indexByDraw = new HashMap<>();
  private final Timers timers = new Timers();
  private final List<SimulatedThread> ready = new ArrayList<>();

  /** Threads that were ready when their process was paused. */
  private final List<SimulatedThread> held = new ArrayList<>();

  /** Threads that wait for a monitor or in {@code Object.wait}. */
  private final List<SimulatedThread> waiting = new ArrayList<>();

  /**
   * The threads of living owners by their id, under that of the platform thread too. A thread leads
   * to all classes of its program.
   */
  private final List<SimulatedThread> byId = new ArrayList<>();

  /** Threads that stand still until {@link #proceed}. */
  private final List<SimulatedThread> suspended = new ArrayList<>();

  /** Set while the running thread tries to leave the carrier for that. */
  private Runnable whenSuspended;

  private final Queue<Runnable> arrived = new ConcurrentLinkedQueue<>();
  private final Consumer<String> problems;
  private final Budget budget = new Budget(this::report);
  private final Set<String> notes = new LinkedHashSet<>();
  private final Set<String> suspectedGaps = new LinkedHashSet<>();
  private final StepTrace trace = new StepTrace();
  private Thread runner;
  private SimulatedThread current;
  private Predicate<ProgramEvent> listener;

  /** The event at which the running thread has stopped; null if it stopped for another reason. */
  private ProgramEvent event;

  private int threads;
  private int threadNames;
  private long now;
  private long beforeVisit;
  private boolean shortcuts;
  private boolean hasUsedShortcut;
  private boolean countsExceptions;
  private boolean hasSuspended;
  private long timeOutOfFirst = Long.MAX_VALUE;
  private long firstTimedOutAt;

  /** Whether the running thread was ready again when its step ended. */
  private boolean yielded;

  private volatile boolean stopped;

  /**
   * Creates a loop without threads.
   *
   * @param seed decides what programs draw at random
   * @param problems is told what makes the simulation wrong or not repeatable
   */
  public ThreadLoop(long seed, Interleaving interleaving, Consumer<String> problems) {
    this.seed = seed;
    this.interleaving = interleaving;
    this.problems = problems;
    this.draws = new SplittableRandom(seed);
    this.runner = Thread.currentThread();
  }

  /**
   * Does once what the JDK does at the first virtual thread. Otherwise the first simulation of a
   * JVM would differ from later ones.
   */
  public static void prepare() {
    VirtualThreads.isVirtual(Thread.currentThread());
  }

  // ---- time and timers

  /** Returns the virtual time in nanoseconds since the simulation began. */
  public long now() {
    return now;
  }

  /** Lets a little time pass, since the running thread worked for so long. */
  public void pass(long nanos) {
    now += nanos;
  }

  /** Allows what saves processor time but changes the trace, such as {@link Polling}. */
  public void takeShortcuts() {
    shortcuts = true;
  }

  /** Counts exceptions as work, which changes the trace of a busy thread. */
  public void countExceptions() {
    countsExceptions = true;
  }

  boolean countsExceptions() {
    return countsExceptions;
  }

  /** Returns whether {@link #takeShortcuts} was called. */
  public boolean takesShortcuts() {
    return shortcuts;
  }

  /** Notes that the run differs from one without {@link #takeShortcuts}. */
  public void usedShortcut() {
    hasUsedShortcut = true;
  }

  public boolean hasUsedShortcut() {
    return hasUsedShortcut;
  }

  /** Counts a look of the running thread at the clock, which may end its turn. */
  public void lookAtClock() {
    if (shortcuts && current.polling().look()) {
      usedShortcut();
      Preemption.preempt();
    }
  }

  /** Notes that the running thread, if there is one, has done something that others will notice. */
  private void acted() {
    if (current != null) {
      current.polling().reset();
    }
  }

  /** Runs a task at a time, on the carrier; or next, if the time is over. */
  public Timer schedule(long atNanos, Runnable body) {
    acted();
    return timers.add(Math.max(now, atNanos), null, body);
  }

  /** The same for a task that is never cancelled. */
  @SuppressWarnings("FutureReturnValueIgnored") // A timer's future tells nothing.
  public void at(long atNanos, Runnable body) {
    acted();
    timers.add(Math.max(now, atNanos), null, body);
  }

  /** Shortens all timed waits of an owner's threads by the given number of nanoseconds. */
  public void hasten(ThreadOwner owner, long nanos) {
    timers.hasten(owner, nanos, now);
  }

  /** Returns the time after a delay; the end of time if the delay is too long to add. */
  public long later(long delayNanos) {
    long at = now + Math.max(0, delayNanos);
    return at < 0 ? Long.MAX_VALUE : at;
  }

  /** Runs a task next; may be called from any thread, after which the run is not repeatable. */
  public void execute(Runnable task) {
    arrived.add(task);
  }

  // ---- threads

  /** Returns whether the calling thread is simulated, or is the one that runs the loop. */
  public boolean isInside() {
    Thread thread = Thread.currentThread();
    return thread == runner || VirtualThreads.isVirtual(thread);
  }

  /** Returns the thread of the JVM that runs the loop. */
  public Thread runner() {
    return runner;
  }

  /** Returns the thread that runs now; null between steps. */
  public SimulatedThread current() {
    return current;
  }

  /** Starts a daemon thread that has no counterpart in the program. */
  public void start(ThreadOwner owner, String name, Runnable body) {
    launch(owner, name, null, true, body);
  }

  /**
   * Starts a simulated thread in place of a platform thread.
   *
   * @param body what it does: {@code platform.run()} and the handling of what that throws
   * @throws IllegalThreadStateException if the thread was started before
   */
  public void start(ThreadOwner owner, Thread platform, Runnable body) {
    if (find(platform) != null) {
      throw new IllegalThreadStateException("thread " + platform.getName() + " was started before");
    }
    launch(owner, platform.getName(), platform, platform.isDaemon(), body);
  }

  private void launch(
      ThreadOwner owner, String name, Thread platform, boolean daemon, Runnable body) {
    Thread virtual = VirtualThreads.create(carrier, name, body);
    SimulatedThread thread = add(virtual, platform, owner, daemon);
    if (platform != null) {
      virtual.setContextClassLoader(platform.getContextClassLoader());
      VirtualThreads.inherit(platform, virtual);
      register(platform, thread);
    }
    owner.threadStarted(daemon);
    virtual.start();
  }

  /** Takes in a virtual thread that a program starts itself. */
  public void adopt(Thread virtual) {
    if (VirtualThreads.isScheduledBy(carrier, virtual) && find(virtual) == null) {
      add(virtual, null, current.owner(), true).owner().threadStarted(true);
    }
  }

  private SimulatedThread add(Thread virtual, Thread platform, ThreadOwner owner, boolean daemon) {
    SimulatedThread thread = new SimulatedThread(threads++, virtual, platform, owner, daemon);
    register(virtual, thread);
    return thread;
  }

  private void register(Thread key, SimulatedThread thread) {
    int index = Math.toIntExact(key.threadId() - FIRST_THREAD_ID);
    while (byId.size() <= index) {
      byId.add(null);
    }
    byId.set(index, thread);
  }

  /** Returns the simulated thread behind a thread of a program; null if it has none. */
  public SimulatedThread find(Thread thread) {
    long index = thread.threadId() - FIRST_THREAD_ID;
    return index < 0 || index >= byId.size() ? null : byId.get((int) index);
  }

  /** Returns the id for the next thread that is created. */
  public long nextThreadId() {
    byId.add(null);
    return FIRST_THREAD_ID + byId.size() - 1;
  }

  /** Returns the number in the name of the next thread without a name. */
  public int nextThreadName() {
    return threadNames++;
  }

  /**
   * Returns a random number for the running thread. It depends on the seed, on the thread and on
   * how many it drew for that purpose, but not on what other threads did.
   */
  public long draw(Draw purpose) {
    if (current == null) {
      return draws.nextLong();
    }
    long own = (seed * 31 + current.number()) * 1_000_003L + current.nextDraw(purpose);
    return new SplittableRandom(own ^ ((long) purpose.name().hashCode() << Integer.SIZE))
        .nextLong();
  }

  /** Numbers the distinct values that it is given, from 0. */
  public int indexOfDraw(long value) {
    return indexByDraw.computeIfAbsent(value, any -> indexByDraw.size());
  }

  /** Tells what makes the simulation wrong or not repeatable. */
  public void report(String problem) {
    problems.accept(problem);
  }

  /** Records a difference from a real machine that a program has run into; the run goes on. */
  public void note(String difference) {
    notes.add(difference);
  }

  /** Notes a gap of the simulation that a program met shortly before it failed. */
  public void suspectGap(String words) {
    note(words);
    suspectedGaps.add(words);
  }

  public List<String> suspectedGaps() {
    return List.copyOf(suspectedGaps);
  }

  /** Returns the notes, without duplicates. */
  public List<String> notes() {
    return List.copyOf(notes);
  }

  /** Tells that a thread outside of the simulation wakes one of its threads. */
  public void wokenFromOutside(SimulatedThread thread) {
    problems.accept(
        "thread "
            + Thread.currentThread().getName()
            + " of the JVM woke "
            + thread
            + ", so the run is not repeatable from its seed");
  }

  private void submitted(SimulatedThread thread) {
    if (isInside() && (isDumping || suspended.contains(thread))) {
      return;
    }
    if (whenSuspended != null && thread == current && isInside()) {
      suspended.add(thread);
      hasSuspended = true;
      whenSuspended.run();
      whenSuspended = null;
      return;
    }
    if (isInside()) {
      if (thread != current) {
        thread.load().woke(now);
        if (thread.number() == 0) {
          firstTimedOutAt = now >= timeOutOfFirst ? now : firstTimedOutAt;
          timeOutOfFirst = Long.MAX_VALUE;
        }
        if (current != null) {
          acted();
          thread.polling().reset();
        }
      } else {
        yielded = event == null;
      }
      if (event == null || thread != current) {
        makeReady(thread);
      }
    } else {
      wokenFromOutside(thread);
      arrived.add(() -> makeReady(thread));
    }
  }

  private void makeReady(SimulatedThread thread) {
    if (thread.owner().mayRun()) {
      ready.add(thread);
    } else if (!thread.owner().isEnded()) {
      held.add(thread);
    }
  }

  /**
   * Stops the running thread until {@link #proceed}. A pinned thread just goes on.
   *
   * @param then runs if the thread has stopped
   */
  @SuppressWarnings("ThreadPriorityCheck") // The scheduler is ours.
  public void suspend(Runnable then) {
    whenSuspended = then;
    Thread.yield();
    whenSuspended = null;
  }

  /** Ends what {@link #suspend} began. */
  public void proceed(SimulatedThread thread) {
    suspended.remove(thread);
    thread.load().woke(now);
    makeReady(thread);
  }

  /** Returns whether the first thread has ended a sleep, or timed out, after a time. */
  public boolean hasFirstSleptSince(long nanos) {
    return firstTimedOutAt > nanos;
  }

  /** Returns whether a thread was ever suspended, perhaps with a lock that a pinned one needs. */
  public boolean hasSuspended() {
    return hasSuspended;
  }

  // ---- events

  /** Sets who is told of events, and returns whether the step ends there; null for nobody. */
  public void watch(Predicate<ProgramEvent> newListener) {
    listener = newListener;
  }

  boolean watches(Thread caller) {
    return listener != null && current != null && current.virtual() == caller;
  }

  /**
   * Hands an event of the running thread to the loop. A thread that is pinned cannot leave the
   * carrier, so the loop never hears of its events.
   */
  @SuppressWarnings("ThreadPriorityCheck") // The scheduler is ours.
  void stopAt(ProgramEvent reached) {
    event = reached;
    Thread.yield();
    event = null;
  }

  /** Runs a step, which goes on through all events that the listener lets pass. */
  private void step(SimulatedThread thread) {
    current = thread;
    thread.run();
    while (event != null) {
      ProgramEvent reached = event;
      event = null;
      current = null;
      if (listener.test(reached) || !thread.owner().mayRun()) {
        makeReady(thread);
      } else {
        current = thread;
        thread.run();
      }
    }
    current = null;
  }

  // ---- processes

  /**
   * Lets the calling thread, which is the one that runs the loop, act for a process until {@link
   * #endVisit}. No time passes, and it must not wait.
   */
  public void beginVisit(ThreadOwner owner) {
    beforeVisit = now;
    current = new SimulatedThread(VISITOR, null, Thread.currentThread(), owner, true);
    Identities.begin(seed, now);
    Preemption.begin(Integer.MAX_VALUE, Long.MAX_VALUE);
  }

  /** Ends what {@link #beginVisit} began. */
  public void endVisit() {
    current = null;
    now = beforeVisit;
  }

  /** Stops the threads of an owner until they are resumed. */
  public void pause(ThreadOwner owner) {
    owner.setPaused(true);
    ready.stream().filter(thread -> thread.owner() == owner).forEach(held::add);
    ready.removeIf(thread -> thread.owner() == owner);
  }

  /** Returns how many threads of a paused owner are ready to continue. */
  public int held(ThreadOwner owner) {
    return (int) held.stream().filter(thread -> thread.owner() == owner).count();
  }

  /** Lets the threads of a paused owner continue. */
  public void resume(ThreadOwner owner) {
    owner.setPaused(false);
    held.stream().filter(thread -> thread.owner() == owner).forEach(ready::add);
    held.removeIf(thread -> thread.owner() == owner);
  }

  /** Ends all threads of an owner where they are; the running one at its next wait. */
  public void end(ThreadOwner owner) {
    owner.end();
    ready.removeIf(thread -> thread.owner() == owner);
    held.removeIf(thread -> thread.owner() == owner);
    waiting.removeIf(thread -> thread.owner() == owner);
    timers.remove(owner);
    for (int i = 0; i < byId.size(); i++) {
      SimulatedThread thread = byId.get(i);
      if (thread != null && thread.owner() == owner && thread != current) {
        thread.discard();
        byId.set(i, null);
      }
    }
  }

  /** Returns what each thread of an owner does, as {@code jstack} shows it. */
  public String dump(ThreadOwner owner) {
    isDumping = true;
    try {
      return ThreadDump.of(threads(owner));
    } finally {
      isDumping = false;
    }
  }

  /** Returns the threads of an owner that have not ended. */
  public List<SimulatedThread> threads(ThreadOwner owner) {
    List<SimulatedThread> living = new ArrayList<>();
    for (int i = 0; i < byId.size(); i++) {
      SimulatedThread thread = byId.get(i);
      boolean once = thread != null && thread.virtual().threadId() == FIRST_THREAD_ID + i;
      if (once && thread.owner() == owner && !VirtualThreads.isTerminated(thread.virtual())) {
        living.add(thread);
      }
    }
    return living;
  }

  // ---- the loop

  /** Returns the record of all steps so far. */
  public StepTrace trace() {
    return trace;
  }

  /** Returns how much work the threads may do. */
  public Budget budget() {
    return budget;
  }

  /** Makes {@link #run} return after the current step; may be called from any thread. */
  public void stop() {
    stopped = true;
  }

  /** Returns whether the loop was told to stop. */
  public boolean isStopped() {
    return stopped;
  }

  /**
   * Runs until a time is reached, {@link #stop} is called, or nothing is left that could happen.
   *
   * @return whether the time was reached
   */
  public boolean run(long untilNanos) {
    return run(untilNanos, () -> false);
  }

  /** Does the same, and also returns once a condition holds. A task of the loop may call it. */
  public boolean run(long untilNanos, BooleanSupplier isDone) {
    runner = Thread.currentThread();
    while (!stopped && !isDone.getAsBoolean()) {
      Runnable task = arrived.poll();
      if (task != null) {
        task.run();
      } else if (!ready.isEmpty() && !isTimerDue()) {
        runThread();
      } else {
        Timer timer = timers.first();
        if (timer == null || timer.atNanos() > untilNanos) {
          now = timer == null ? now : Math.max(now, untilNanos);
          return timer != null;
        }
        timers.removeFirst();
        now = Math.max(now, timer.atNanos());
        timer.take().run();
      }
      unblock();
    }
    return false;
  }

  private boolean isTimerDue() {
    Timer timer = timers.first();
    return timer != null && timer.atNanos() <= now;
  }

  private void runThread() {
    SimulatedThread thread = ready.remove(interleaving.next(ready));
    if (thread.owner().isEnded()) {
      return;
    }
    Load load = thread.load();
    if (load.restsUntil() > now) {
      at(load.restsUntil(), () -> makeReady(thread));
      return;
    }
    trace.step(now, thread);
    thread.countStep();
    thread.polling().step(now);
    yielded = false;
    Identities.begin(seed, now);
    Preemption.begin(load.turn(interleaving.slice()), load.ticksUntilBusy());
    step(thread);
    long ticks = Load.STEP_TICKS + Preemption.worked();
    long rest = shortcuts && yielded ? thread.polling().rest(Preemption.wasPreempted(), now) : 0;
    hasUsedShortcut |= rest > 0;
    load.worked(ticks, Preemption.onlyComputed(), rest, now);
    budget.spend(ticks, thread, now);
    if (VirtualThreads.isTerminated(thread.virtual())) {
      thread.owner().threadEnded(thread.isDaemon());
    } else if (thread.owner().isEnded()) {
      thread.discard();
    } else if (!thread.isListed() && VirtualThreads.waitsForMonitor(thread.virtual())) {
      thread.setListed(true);
      waiting.add(thread);
    }
    now += STEP_NANOS;
  }

  /** Resumes threads whose monitors came free. They come in the order in which they did. */
  private void unblock() {
    boolean any = false;
    for (int i = waiting.size() - 1; i >= 0; i--) {
      Thread thread = waiting.get(i).virtual();
      if (VirtualThreads.isOnWaitingList(thread)) {
        any = true;
      } else if (!VirtualThreads.waitsForMonitor(thread)) {
        waiting.get(i).setListed(false);
        waiting.set(i, waiting.get(waiting.size() - 1));
        waiting.remove(waiting.size() - 1);
      }
    }
    if (any) {
      VirtualThreads.unblockAll();
    }
  }

  /** Frees the memory of all threads; nothing runs after that. */
  public void close() {
    stopped = true;
    for (SimulatedThread thread : byId) {
      if (thread != null) {
        thread.discard();
      }
    }
    byId.clear();
    ready.clear();
    held.clear();
    suspended.clear();
    waiting.clear();
    timers.clear();
    carrier.shutdownNow();
  }
}
