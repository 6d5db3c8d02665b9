package dev.ordeal.environments.egress;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Says how the way out of all copies of a stack is closed, and counts their connections. Only
 * {@code --share} opens it. Thread-safe.
 */
public final class EgressPolicy {
  /** How the way out is kept. */
  public enum State {
    /** A helper sees each connection, and refuses it unless its host is shared. */
    GUARDED,
    /** Nothing can leave, and Ordeal sees no refusal. */
    CLOSED,
    /** Connections can leave, and Ordeal does not see them. */
    OPEN
  }

  private State state = State.GUARDED;
  private SharedHosts shared = SharedHosts.NONE;
  private String why = "";
  private boolean isGuardProven;
  private final Map<Destination, Long> left = new LinkedHashMap<>();
  private final Map<Destination, Long> refused = new LinkedHashMap<>();

  /** The destinations without which the tests have passed. */
  private final Set<Destination> needless = new LinkedHashSet<>();

  private final Set<String> used = new LinkedHashSet<>();

  public synchronized State state() {
    return state;
  }

  /** Returns what keeps it {@link State#CLOSED}, or why it is {@link State#OPEN}. */
  public synchronized String why() {
    return why;
  }

  public synchronized void share(SharedHosts hosts) {
    shared = hosts;
  }

  public synchronized SharedHosts shared() {
    return shared;
  }

  /** Does without the guard. */
  public synchronized void become(State other, String reason) {
    state = other;
    why = reason;
  }

  /** Hears that the way out of one copy is known to be closed, so that later ones need no check. */
  public synchronized void proveGuard() {
    isGuardProven = true;
  }

  public synchronized boolean isGuardProven() {
    return isGuardProven;
  }

  synchronized void countRefused(Destination to) {
    refused.merge(to, 1L, Long::sum);
  }

  public synchronized void countShared(Destination to) {
    left.merge(to, 1L, Long::sum);
  }

  synchronized void use(Set<Destination> some) {
    some.forEach(each -> used.add(each.addresses().get(0)));
  }

  /**
   * Returns the shared hosts, with their ports, that the stack has used while its tests first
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

  /** Returns how many connections have left for each destination. */
  public synchronized Map<Destination, Long> left() {
    return new LinkedHashMap<>(left);
  }

  public synchronized Map<Destination, Long> refused() {
    return new LinkedHashMap<>(refused);
  }
}
