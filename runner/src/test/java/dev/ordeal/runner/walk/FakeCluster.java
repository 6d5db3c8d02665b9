package dev.ordeal.runner.walk;

import dev.ordeal.history.Operation;
import dev.ordeal.simulator.event.ProgramEvent.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Follows the steps of a walk without a system. n2 leads, and a trap springs at the next read. In
 * an election, the first node stands and the others vote during the next wait.
 */
final class FakeCluster implements Walk.Position {
  private final List<String> in;
  private final List<EventKind> kinds;
  private Optional<WalkStep.AtEvent> trap = Optional.empty();
  private boolean sprung;
  private Optional<WalkStep.Aimed> aimed = Optional.empty();
  private boolean refusesWrites;
  private long writes;
  private long cost;
  private boolean unanswered;
  private final List<String> syncs = new ArrayList<>();
  private List<String> voters = List.of();

  FakeCluster(List<String> nodes, List<EventKind> kinds) {
    this.in = new ArrayList<>(nodes);
    this.kinds = kinds;
  }

  void take(WalkStep step) {
    if (step instanceof WalkStep.Read && trap.isEmpty()) {
      aimed.ifPresent(this::offerEvents);
    }
    sprung = step instanceof WalkStep.Read && trap.isPresent();
    if (sprung) {
      in.removeAll(trap.orElseThrow().then().nodes());
      removeTraps();
    } else if (step instanceof WalkStep.AtEvent at) {
      trap = Optional.of(at);
    } else if (step instanceof WalkStep.Aimed any) {
      aimed = Optional.of(any);
    } else if (step instanceof WalkStep.Out) {
      in.removeAll(step.nodes());
    } else if (step instanceof WalkStep.Back) {
      in.removeAll(step.nodes());
      in.addAll(step.nodes());
    } else if (step instanceof WalkStep.Write) {
      writes++;
    } else if (step instanceof WalkStep.AwaitElection) {
      syncs.add(step.nodes().get(0));
      voters = step.nodes().subList(1, step.nodes().size());
    } else if (step instanceof WalkStep.Wait) {
      syncs.addAll(voters);
      voters = List.of();
    }
  }

  private void offerEvents(WalkStep.Aimed to) {
    for (String node : in) {
      for (EventKind kind : kinds) {
        trap =
            trap.or(() ->
                to.choice()
                    .at(node, new RoleEvent(kind, node.equals("n2")), false)
                    .map(fault -> new WalkStep.AtEvent(node, kind, 1, fault)));
      }
    }
  }

  @Override
  public Optional<Operation> overwrite() {
    return Optional.of(new Operation("write", "k1", 7L));
  }

  void spend(long more) {
    cost += more;
  }

  @Override
  public long cost() {
    return cost;
  }

  void leaveUnanswered(boolean is) {
    unanswered = is;
  }

  @Override
  public boolean unanswered() {
    return unanswered;
  }

  void refuseWrites() {
    refusesWrites = true;
  }

  @Override
  public boolean refusesWrites() {
    return refusesWrites;
  }

  @Override
  public long events(List<String> nodes, Kind kind) {
    if (kind == Kind.FSYNC) {
      return 1 + syncs.stream().filter(nodes::contains).count();
    }
    return nodes.contains("n2") ? 4 * writes : writes;
  }

  @Override
  public long nowNanos() {
    return 0;
  }

  @Override
  public List<String> in() {
    return List.copyOf(in);
  }

  @Override
  public List<EventKind> eventKinds() {
    return kinds;
  }

  @Override
  public boolean sprung() {
    return sprung;
  }

  @Override
  public boolean stalled() {
    return false;
  }

  @Override
  public void removeTraps() {
    aimed = Optional.empty();
    trap = Optional.empty();
  }
}
