package dev.ordeal.environments.egress;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/** The way out of one copy of a stack. Thread-safe. */
public final class Egress {
  private final EgressPolicy policy;
  private final LongSupplier clock;
  private final Set<Destination> refusedSincePass = new LinkedHashSet<>();
  private long firstRefusedNanos;
  private volatile Runnable askAgain = () -> {};

  /** What the stack has used since the first of the runs of the tests that have passed. */
  private final Set<Destination> usedInRuns = new LinkedHashSet<>();

  private Optional<String> unreachable = Optional.empty();
  private long refusedInOutage;
  private boolean hasStarted;

  public Egress(EgressPolicy policy, LongSupplier clock) {
    this.policy = policy;
    this.clock = clock;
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
   * Hears of a connection to a shared host, or of its data. Returns false if its host has an
   * outage.
   */
  public synchronized boolean reaches(Destination to) {
    if (unreachable.filter(to.addresses()::contains).isPresent()) {
      refusedInOutage++;
      return false;
    }
    if (!hasStarted && !to.isUdp()) {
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

  /** Hears that a connection to a host that is not shared is refused. */
  public synchronized void refuse(Destination to) {
    if (refusedSincePass.isEmpty()) {
      firstRefusedNanos = clock.getAsLong();
    }
    refusedSincePass.add(to);
    policy.countRefused(to);
  }

  /** Hears that the tests pass for the first time. */
  public synchronized void started() {
    hasStarted = true;
    policy.use(usedInRuns);
    passed();
  }

  /** Hears that the stack works, although it has been refused. */
  public synchronized void passed() {
    policy.passedWithout(refusedSincePass);
    refusedSincePass.clear();
  }

  /** Returns the time since the first of the {@link #refusals}; zero if there is none. */
  public synchronized Duration sinceFirstRefusal() {
    return Duration.ofNanos(refusedSincePass.isEmpty() ? 0 : clock.getAsLong() - firstRefusedNanos);
  }

  /** Names the {@link #refusals}, with the option that would allow them. */
  public synchronized Optional<String> advice() {
    return Optional.of(refusals())
        .filter(refused -> !refused.isEmpty())
        .map(refused ->
            "Ordeal has closed the way out, and refused the connections from %s; if that is the cause, add %s"
                .formatted(
                    Destination.words(refused), Destination.shareOption(policy.shared(), refused)));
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
