package dev.ordeal.harness.environment.egress;

import dev.ordeal.harness.environment.egress.EgressPolicy.State;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The way out of one copy of a stack, for all hosts that are not shared. Thread-safe. */
public final class Egress {
  /** What the tests have under way. */
  public enum Request {
    NONE,
    /** A read, perhaps beside writes. */
    READ,
    WRITE
  }

  private final EgressPolicy policy;
  private final LongSupplier clock;
  private final boolean mayOpen;
  private final Map<Destination, Long> firstRefusedNanos = new LinkedHashMap<>();
  private final Set<Destination> refusedSincePass = new LinkedHashSet<>();
  private volatile Supplier<Request> underWay = () -> Request.NONE;
  private final Set<Destination> unasked = new LinkedHashSet<>();
  private volatile Consumer<Destination> listener = to -> {};
  private volatile Runnable askAgain = () -> {};

  /** What the stack has used since the first of the runs of the tests that have passed. */
  private final Set<Destination> usedInRuns = new LinkedHashSet<>();

  private Optional<String> unreachable = Optional.empty();
  private long refusedInOutage;
  private long usesBesideWrites;
  private boolean hasOpened;
  private boolean hasEndedStart;

  /**
   * Begins to follow a copy.
   *
   * @param mayOpen false if its start is interrupted, and so says nothing of what the stack needs
   */
  public Egress(EgressPolicy policy, LongSupplier clock, boolean mayOpen) {
    this.policy = policy;
    this.clock = clock;
    this.mayOpen = mayOpen;
  }

  public EgressPolicy policy() {
    return policy;
  }

  /**
   * Sets what makes the connections to shared hosts report their next data, which they otherwise do
   * not.
   */
  public void setAskAgain(Runnable action) {
    askAgain = action;
  }

  /** Hears that the first of the runs begins which may show that the stack works. */
  public synchronized void beginRuns() {
    usedInRuns.clear();
    askAgain.run();
  }

  /**
   * Hears of a connection that may leave, or of its data. Returns false if its host has an outage.
   */
  public synchronized boolean reaches(Destination to) {
    if (unreachable.filter(to.addresses()::contains).isPresent()) {
      refusedInOutage++;
      return false;
    }
    if (!hasEndedStart && !to.isUdp()) {
      usedInRuns.add(to);
    }
    return true;
  }

  /** Begins the outage of one of the {@link Destination#addresses}. */
  public synchronized void beginOutage(String address) {
    unreachable = Optional.of(address);
    refusedInOutage = 0;
    askAgain.run();
  }

  public synchronized long refusedInOutage() {
    return refusedInOutage;
  }

  public synchronized void endOutage() {
    unreachable = Optional.empty();
  }

  /** Returns whether a connection to a host that is not shared would leave. */
  public synchronized boolean isOpen() {
    State state = policy.state();
    return state == State.UNDECIDED ? hasOpened : state != State.CLOSED;
  }

  /** Hears of a new connection, and returns whether it may leave. */
  public synchronized boolean connects(Destination to) {
    sends(to);
    long now = clock.getAsLong();
    State state = policy.state();
    hasOpened |=
        state == State.UNDECIDED
            && mayOpen
            && now - firstRefusedNanos.getOrDefault(to, now) > policy.patienceNanos();
    boolean leaves = isOpen();
    if (!leaves) {
      firstRefusedNanos.putIfAbsent(to, now);
      refusedSincePass.add(to);
    }
    policy.count(to, leaves);
    return leaves;
  }

  /** Hears of data on a connection that has left. */
  public synchronized void sends(Destination to) {
    Request request = underWay.get();
    usesBesideWrites += request == Request.WRITE ? 0 : 1;
    if (request == Request.NONE && !hasEndedStart) {
      unasked.add(to);
    } else if (!unasked.contains(to)) {
      listener.accept(to);
    }
  }

  /** Sets what says, in any thread, which request of the tests may cause a connection. */
  public void follow(Supplier<Request> requests) {
    underWay = requests;
  }

  /** Counts the connections and their packets of data that no write of the tests explains. */
  public synchronized long usesBesideWrites() {
    return usesBesideWrites;
  }

  /**
   * Hears that the tests pass for the first time, and returns whether the copy may go on. From then
   * on its way out never changes, since a worker could deliver what repeated requests have queued.
   */
  public synchronized boolean started() {
    boolean goesOn =
        policy.started(
            firstRefusedNanos.values().stream()
                .findFirst()
                .filter(any -> hasOpened)
                .map(first -> clock.getAsLong() - first));
    if (goesOn) {
      passed();
    }
    return goesOn;
  }

  /** Tells the policy whether the stack has called the outside by itself so far. */
  public synchronized void endStart() {
    hasEndedStart = true;
    policy.use(usedInRuns);
    unasked.stream().findFirst().ifPresent(policy::calledUnasked);
  }

  /**
   * Sets who hears, in any thread, of each further connection and packet of data. The destinations
   * of the start are left out, since each restart goes there again.
   */
  public void listen(Consumer<Destination> uses) {
    listener = uses;
  }

  /** Hears that the stack works, although it has been refused. */
  public synchronized void passed() {
    if (policy.state() == State.CLOSED) {
      policy.passedWithout(refusedSincePass);
    }
    refusedSincePass.clear();
  }

  /** Returns the destinations that were refused since the stack last worked. */
  public synchronized List<Destination> refusals() {
    return List.copyOf(refusedSincePass);
  }

  /** Returns those of the {@link #refusals} without which the stack has never been seen to work. */
  public synchronized List<Destination> newRefusals() {
    return refusedSincePass.stream().filter(each -> !policy.isNeedless(each)).toList();
  }
}
