package dev.ordeal.recovery.flows;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The users that Ordeal plays on one copy of a stack, and the logins that they share. Thread-safe.
 */
public final class Users {
  private final SplittableRandom random;

  /** The values that a beginning has given, by the numbers of its steps. */
  private final Map<Set<Integer>, Map<Variable, String>> logins = new ConcurrentHashMap<>();

  /** Creates them with a seed that no earlier user of this data has had. */
  public Users(long seed) {
    random = new SplittableRandom(seed);
  }

  /** Begins a flow, after its beginning if another user has been through that. */
  public FlowRun begin(Flow flow) {
    return new FlowRun(flow, this, Optional.ofNullable(logins.get(flow.beginning())));
  }

  /** Takes a user through a flow as far as that works, and again if its login may have ended. */
  public FlowRun through(Flow flow, Client client) {
    FlowRun user = begin(flow);
    if (user.finish(client, Fit.OTHER_NUMBERS).isPresent() && user.hasLostLogin()) {
      user = begin(flow);
      user.finish(client, Fit.OTHER_NUMBERS);
    }
    return user;
  }

  /** Begins a flow at its first step, and shares nothing. */
  public FlowRun beginAnew(Flow flow) {
    return new FlowRun(flow.unshared(), this, Optional.empty());
  }

  /** Begins a flow that shares nothing, with the values of an earlier user. */
  FlowRun resume(Flow flow, Map<Variable, String> values) {
    FlowRun user = beginAnew(flow);
    user.values().putAll(values);
    return user;
  }

  synchronized String invent(Variable variable) {
    return variable.invent(random);
  }

  void share(Flow flow, Map<Variable, String> values) {
    logins.put(
        flow.beginning(),
        values.entrySet().stream()
            .filter(each -> flow.beginning().contains(each.getKey().step()))
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
  }

  void forget(Flow flow) {
    logins.remove(flow.beginning());
  }
}
