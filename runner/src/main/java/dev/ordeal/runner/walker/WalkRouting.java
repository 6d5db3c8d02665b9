package dev.ordeal.runner.walker;

import dev.ordeal.environments.Liveness.Serving;
import dev.ordeal.runner.phases.RunningTrial;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.runner.walker.WalkClients.Request;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Chooses the nodes that a walk asks. In some systems only the leader serves, or only one role. */
final class WalkRouting {
  /** How long a node of a new cluster may take to serve, once another one does. */
  private static final long JOINING_NANOS = 20_000_000_000L;

  private final List<String> withClients;
  private final FaultInjector faults;
  private final WalkClients clients;
  private Serving serving;

  WalkRouting(RunningTrial trial, FaultInjector faults, WalkClients clients) {
    this.withClients = trial.withClients();
    this.faults = faults;
    this.clients = clients;
    this.serving = trial.liveness().serving();
  }

  /** Checks, before the first fault, that every node serves if the trial assumes so. */
  void tryOut(String node, RequestRetrier retrier, Runnable then) {
    if (serving != Serving.ALL) {
      then.run();
      return;
    }
    List<String> alone = List.of(node);

    Request write = clients.change();
    retrier.attempt(
        alone,
        clients.lastReads().stream().findFirst().orElse(write),
        JOINING_NANOS,
        read -> {
          if (!read) {
            serving = Serving.LEADER;
            then.run();
            return;
          }
          retrier.attempt(
              alone,
              write,
              JOINING_NANOS,
              written -> {
                if (!written || !clients.hasServed(node)) {
                  serving = clients.canRead() ? Serving.LEADER_WRITES : Serving.LEADER;
                }
                then.run();
              });
        });
  }

  Serving serving() {
    return serving;
  }

  /** Returns a step of the clients for nodes that have clients, and any other step as it is. */
  WalkStep routed(WalkStep step) {
    if (!step.isOfClients()) {
      return step;
    }
    List<String> named = step.nodes().stream().filter(withClients::contains).toList();
    String any =
        withClients.stream().filter(faults.in()::contains).findFirst().orElse(withClients.get(0));
    return step.with(named.isEmpty() ? List.of(any) : named);
  }

  /**
   * Returns the nodes to ask in turn. Where only the leader serves, a step still asks its own nodes
   * first, since one may wrongly think that it leads. Then it stays with the node that answered.
   */
  List<String> asked(List<String> named, boolean writes) {
    List<String> in = faults.in();
    List<String> own = named.stream().filter(in::contains).toList();
    if (serving == Serving.ALL
        || (serving == Serving.LEADER_WRITES && !writes && clients.canRead())) {
      return own;
    }
    Stream<String> mayLead =
        withClients.stream()
            .filter(node -> in.contains(node) || (faults.runs(node) && faults.hasFailedDisk(node)));
    return Stream.concat(own.stream(), mayLead)
        .distinct()
        .sorted(Comparator.comparing(node -> !clients.hasJustServed(node)))
        .toList();
  }

  /** Returns the nodes at which everything is read in the end. */
  List<String> finalReaders() {
    return serving == Serving.LEADER ? withClients.subList(0, 1) : withClients;
  }
}
