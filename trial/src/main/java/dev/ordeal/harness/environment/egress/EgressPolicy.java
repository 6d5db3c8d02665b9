package dev.ordeal.harness.environment.egress;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides for a whole search whether its copies may connect to hosts outside, and counts their
 * connections. Thread-safe.
 *
 * <p>The first copy starts with the way out closed, and it stays closed if the tests pass. If a
 * service keeps trying while they do not, the way opens. A stack that then starts may only have
 * been slow, so a second copy gets longer without the outside than the first has needed with it.
 */
public final class EgressPolicy {
  /** How long a service must keep trying before the way out of the first copy opens. */
  private static final long FIRST_PATIENCE_NANOS = 10_000_000_000L;

  /** The second copy may be this much slower than the first. */
  private static final double SLOWER_START = 1.25;

  private static final long SLACK_NANOS = 5_000_000_000L;

  /** What is known of the way out. */
  public enum State {
    UNDECIDED,
    CLOSED,
    OPEN,
    /** Ordeal can neither see nor close it. */
    UNSEEN
  }

  /** Why the stack is started again. */
  public enum Retry {
    /** It has started with the way out open, and now gets longer without it. */
    CLOSED_FOR_LONGER,
    OPENED
  }

  private State state = State.UNDECIDED;
  private SharedHosts shared = SharedHosts.NONE;
  private Optional<String> whyUnseen = Optional.empty();
  private Optional<Long> secondPatienceNanos = Optional.empty();
  private boolean owesSecondTry;
  private boolean hasAnyStarted;
  private boolean isNeedSuspected;
  private boolean doReadsLeadOutside;
  private final Map<Destination, Long> left = new LinkedHashMap<>();
  private final Map<Destination, Long> refused = new LinkedHashMap<>();
  private final Set<Destination> wanted = new LinkedHashSet<>();

  /** The destinations without which the tests have passed. */
  private final Set<Destination> needless = new LinkedHashSet<>();

  private final Set<String> used = new LinkedHashSet<>();
  private Optional<Destination> unasked = Optional.empty();

  public synchronized State state() {
    return state;
  }

  public synchronized void share(SharedHosts hosts) {
    shared = hosts;
  }

  public synchronized SharedHosts shared() {
    return shared;
  }

  /** Gives up on the way out, unless earlier copies rely on it. Returns whether it has. */
  public synchronized boolean cannotSee(String why) {
    if (state == State.UNDECIDED) {
      state = State.UNSEEN;
      whyUnseen = Optional.of(why);
    }
    return state == State.UNSEEN;
  }

  public synchronized Optional<String> whyUnseen() {
    return whyUnseen;
  }

  synchronized long patienceNanos() {
    return secondPatienceNanos.orElse(FIRST_PATIENCE_NANOS);
  }

  /** Counts a connection to a host that is not shared. */
  synchronized void count(Destination to, boolean hasLeft) {
    wanted.add(to);
    (hasLeft ? left : refused).merge(to, 1L, Long::sum);
  }

  public synchronized void countShared(Destination to) {
    left.merge(to, 1L, Long::sum);
  }

  /**
   * Hears that the tests pass on a fresh copy, and returns whether that copy may go on.
   *
   * @param neededNanos how long that took from its first refusal on, if its way out had to open
   */
  synchronized boolean started(Optional<Long> neededNanos) {
    if (state == State.UNDECIDED && neededNanos.isEmpty()) {
      state = State.CLOSED;
    } else if (state == State.UNDECIDED && secondPatienceNanos.isPresent() && !owesSecondTry) {
      state = State.OPEN;
    } else if (neededNanos.isPresent() && state != State.OPEN) {
      secondPatienceNanos = Optional.of((long) (SLOWER_START * neededNanos.get()) + SLACK_NANOS);
      owesSecondTry = true;
      return false;
    }
    hasAnyStarted = true;
    return true;
  }

  /** Hears that the stack has failed without a fault, in a way that a refusal would explain. */
  public synchronized void suspectNeed() {
    isNeedSuspected = true;
  }

  /** Hears that the tests can judge nothing, and prepares another try if the way out may be why. */
  public synchronized Optional<Retry> retry() {
    if (owesSecondTry) {
      owesSecondTry = false;
      return Optional.of(Retry.CLOSED_FOR_LONGER);
    }
    if (state == State.UNDECIDED ? refused.isEmpty() : state != State.CLOSED || !isNeedSuspected) {
      return Optional.empty();
    }
    state = State.OPEN;
    hasAnyStarted = false;
    return Optional.of(Retry.OPENED);
  }

  /** Closes the way out again if opening it has not helped, since another remedy is tried next. */
  public synchronized void undoUselessOpening() {
    if (state == State.OPEN && !hasAnyStarted) {
      state = State.UNDECIDED;
      isNeedSuspected = false;
    }
  }

  synchronized void use(Set<Destination> some) {
    some.forEach(each -> used.add(each.addresses().get(0)));
  }

  /**
   * Returns the hosts outside, with their ports, that the stack has used while its tests first
   * passed.
   */
  public synchronized List<String> used() {
    return List.copyOf(used);
  }

  synchronized void passedWithout(Set<Destination> some) {
    needless.addAll(some);
  }

  synchronized boolean isNeedless(Destination to) {
    return needless.contains(to);
  }

  synchronized void calledUnasked(Destination to) {
    unasked = unasked.or(() -> Optional.of(to));
  }

  /**
   * Returns a destination that the open way has led to while the tests had no request under way.
   */
  public synchronized Optional<Destination> unaskedCall() {
    return unasked.filter(any -> state == State.OPEN);
  }

  /** Hears that repeated reads seem to have led outside, so that no later copy repeats any. */
  public synchronized void forbidReads() {
    doReadsLeadOutside = true;
  }

  public synchronized boolean allowsReads() {
    return !doReadsLeadOutside;
  }

  /** Returns the destinations that the stack has tried, other than shared ones. */
  public synchronized List<Destination> wanted() {
    return List.copyOf(wanted);
  }

  /** Returns how many connections have left for each destination. */
  public synchronized Map<Destination, Long> left() {
    return new LinkedHashMap<>(left);
  }

  public synchronized Map<Destination, Long> refused() {
    return new LinkedHashMap<>(refused);
  }
}
