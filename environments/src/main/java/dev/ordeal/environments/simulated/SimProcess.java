package dev.ordeal.environments.simulated;

import dev.ordeal.harness.target.SimulatedDisk;
import dev.ordeal.harness.target.SimulatedHost;
import dev.ordeal.harness.target.SimulatedNode;
import dev.ordeal.harness.target.SimulatedTarget;
import dev.ordeal.harness.target.Violation;
import dev.ordeal.history.Operation;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.targetapi.log.Log;
import dev.ordeal.workload.Completion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A process on a simulated machine, from start to end. Input that arrives during a pause waits, as
 * in a kernel's buffers, and is handled afterwards in random order, as by several threads. Input
 * that arrives after the end is lost.
 */
final class SimProcess implements SimulatedHost {
  private static final Log LOG = Log.of(SimProcess.class);

  /**
   * Clocks start at a random time, also below zero, so that comparing two machines' clocks fails
   * early.
   */
  private static final long ORIGIN_NANOS_MAX = 1_000_000_000_000L;

  private final SimWorld world;
  private final SimMachine machine;
  private final SimRandom random;
  private final SplittableRandom nodeRandom;
  private final Map<Long, Consumer<Completion>> open = new TreeMap<>();
  private final boolean wiped;
  private SimulatedNode node;
  private List<Runnable> waiting = new ArrayList<>();
  private boolean listening;
  private boolean paused;
  private boolean ended;
  private long calls;
  private long wakeAt;
  private long timerAt;
  private Scheduler.Timer timer;

  SimProcess(SimWorld world, SimMachine machine, SimRandom random) {
    this.world = world;
    this.machine = machine;
    this.random = random;
    this.nodeRandom = random.split();
    this.wiped = machine.isWiped();
    int drift = world.conditions().driftPerMillion();
    machine
        .clock()
        .boot(
            world.now(),
            random.between(-ORIGIN_NANOS_MAX, ORIGIN_NANOS_MAX),
            random.between(-drift, drift));
  }

  void begin(SimulatedTarget target) {
    deliver(() -> node = target.start(this));
  }

  boolean isListening() {
    return listening;
  }

  boolean isPaused() {
    return paused;
  }

  /** Returns the number of inputs that wait for the end of a pause. */
  int inputsWaiting() {
    return waiting.size();
  }

  boolean ready() {
    return listening && node.ready();
  }

  Map<String, String> leaders() {
    return listening ? node.leaders() : new TreeMap<>();
  }

  /** Asks the node for other members of the cluster. */
  void changeMembers(long number, List<String> members, Consumer<Boolean> answer) {
    if (listening) {
      deliver(() -> node.changeMembers(number, members, answer));
    }
  }

  /** Returns the members of each group that the node leads; empty for all other groups. */
  Map<String, Set<String>> members() {
    return listening ? node.members() : new TreeMap<>();
  }

  void pause() {
    world.note("pause", machine.name(), machine.starts());
    paused = true;
  }

  void resume() {
    world.note("resume", machine.name(), machine.starts());
    paused = false;
    List<Runnable> arrived = waiting;
    waiting = new ArrayList<>();
    long spread = world.conditions().wakeNanosMax();
    arrived.forEach(input -> world.after(random.between(0, spread), () -> deliver(input)));
  }

  /** Ends the process; its clients lose their connections. */
  void end() {
    ended = true;
    listening = false;
    waiting.clear();
    List<Consumer<Completion>> unanswered = new ArrayList<>(open.values());
    open.clear();
    unanswered.forEach(
        answer -> answer.accept(Completion.info(null, "connection broken: the process ended")));
    if (node != null) {
      node.ended();
    }
  }

  /** Receives a peer's message over the named link. */
  void receive(String from, String link, byte[] message) {
    world.note("receive", link, message);
    deliver(() -> node.received(from, message));
  }

  void call(int client, long number, Operation operation, Consumer<Completion> answer) {
    long call = ++calls;
    open.put(call, answer);
    deliver(() ->
        node.called(
            client,
            number,
            operation,
            completion -> {
              Consumer<Completion> caller = open.remove(call);
              if (caller != null) {
                caller.accept(completion);
              }
            }));
  }

  /** Handles an input: now, after a pause, or never if the process has ended. */
  private void deliver(Runnable input) {
    if (ended) {
      return;
    }
    if (paused) {
      waiting.add(input);
      return;
    }
    machine.stepped();
    try {
      input.run();
    } catch (RuntimeException e) {
      LOG.warn("node {} failed at {} ns", machine.name(), world.now(), e);
      halt("it failed: " + e);
    }
  }

  @Override
  public String node() {
    return machine.name();
  }

  @Override
  public List<String> nodes() {
    return machine.nodes();
  }

  @Override
  public long nanoTime() {
    return machine.nanoTime();
  }

  @Override
  public long wallMillis() {
    return machine.wallMillis();
  }

  @Override
  public boolean isUpgraded() {
    return machine.isUpgraded();
  }

  @Override
  public boolean isWiped() {
    return wiped;
  }

  @Override
  public SplittableRandom random() {
    return nodeRandom;
  }

  @Override
  public SimulatedDisk disk() {
    return machine.disk();
  }

  @Override
  public void block(DiskWork work, Runnable done) {
    if (ended) {
      return;
    }
    try {
      long doneAt = machine.disk().carryOut(work);
      world.loop().schedule(doneAt, () -> deliver(done));
    } catch (IOException e) {
      halt(String.valueOf(e.getMessage()));
    }
  }

  @Override
  public void listen() {
    listening = !ended;
  }

  @Override
  public void send(String peer, byte[] message) {
    if (!ended) {
      machine.send(peer, message);
    }
  }

  @Override
  public void sent(String peer, Object message) {
    world.messages().sent(world.now(), machine.name(), peer, message);
  }

  @Override
  public void handled(String peer, Object message) {
    world.messages().received(world.now(), peer, machine.name(), message);
  }

  @Override
  public void wakeAt(long nanos) {
    if (timer != null && nanos == wakeAt) {
      return;
    }
    wakeAt = nanos;
    setTimer();
  }

  private void setTimer() {
    Conditions conditions = world.conditions();
    long late =
        random.between(
            0,
            random.chance(conditions.standstill())
                ? conditions.standstillNanosMax()
                : conditions.wakeNanosMax());
    // If the timer is early because the clock is slow, it is set again.
    long at = world.now() + machine.clock().worldNanosUntil(world.now(), wakeAt) + late;
    if (timer == null || at < timerAt) {
      if (timer != null) {
        timer.cancel();
      }
      timerAt = at;
      timer = world.loop().schedule(at, this::timerFired);
    }
  }

  /** Adjusts the timer after the clock was changed. */
  void clockChanged() {
    if (timer != null) {
      setTimer();
    }
  }

  private void timerFired() {
    timer = null;
    deliver(() -> {
      if (nanoTime() < wakeAt) {
        setTimer();
      } else {
        node.woken();
      }
    });
  }

  @Override
  public void log(String line) {
    machine.log(line);
  }

  @Override
  public void violated(Violation violation) {
    LOG.warn("node {} at {} ns: {}", machine.name(), world.now(), violation);
    machine.log("violated " + violation.invariant() + ": " + violation.observed());
    world.violated(violation);
  }

  @Override
  public void halt(String why) {
    if (!ended) {
      LOG.warn("node {} exits: {}", machine.name(), why);
      machine.halt(why);
    }
  }

  @Override
  public void restart(String why) {
    if (!ended) {
      machine.kill(why);
      machine.start();
    }
  }
}
