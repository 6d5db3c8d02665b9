package dev.ordeal.runner.walker;

import dev.ordeal.harness.target.MembershipTarget;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.nemesis.ActionFault;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.OperatorAction;
import dev.ordeal.nemesis.OperatorAction.Verb;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.runner.phases.Doubt;
import dev.ordeal.runner.phases.RunningTrial;
import dev.ordeal.runner.walker.WalkActions.Pending;
import dev.ordeal.runner.walker.WalkActions.Turn;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Removes nodes and adds them again, and knows which majorities are possible meanwhile. Any order
 * of steps is a legal use of the system: a disk is emptied only after the cluster has confirmed the
 * removal.
 */
final class WalkMembers {
  /** How long connected nodes get to hear of a committed change. */
  private static final long SPREAD_NANOS = 3_000_000_000L;

  private static final int FINAL_TRIES = 8;

  private enum Phase {
    /** The removal may or may not have happened. */
    LEAVING,
    REMOVED,
    /** The disk is empty, and the addition may or may not have happened. */
    JOINING,
    ADDED,
    /** The node runs as a member, but some nodes may not know that yet. */
    STARTED
  }

  private final RunningTrial trial;
  private final FaultInjector faults;
  private final List<String> nodes;
  private final Pending setup;
  private final Pending request;
  private final BiConsumer<String, Runnable> beforeStart;
  private final List<Doubt> doubts = new ArrayList<>();

  /** Has two entries only after overlapping removals. */
  private final Map<String, Phase> changes = new LinkedHashMap<>();

  private String lastAnswer = "";

  WalkMembers(
      RunningTrial trial,
      FaultInjector faults,
      Pending setup,
      Pending request,
      BiConsumer<String, Runnable> beforeStart) {
    this.beforeStart = beforeStart;
    this.trial = trial;
    this.faults = faults;
    this.nodes = trial.deployment().cluster().nodes();
    this.setup = setup;
    this.request = request;
  }

  /** Returns a node that is being removed or added, preferring one that is not a member now. */
  Optional<String> changing() {
    return changes.keySet().stream().min(Comparator.comparing(faults::isMember));
  }

  boolean overlapsRemovals() {
    return target().overlapsRemovals();
  }

  private MembershipTarget target() {
    return TargetAbilities.of(trial.target()).find(MembershipTarget.class).orElseThrow();
  }

  /** Returns these nodes, except those that are being removed or added. */
  List<String> settled(List<String> some) {
    return some.stream().filter(node -> !changes.containsKey(node)).toList();
  }

  /** Returns every membership that some node may believe in, given the initial groups. */
  List<List<String>> groups(List<List<String>> first) {
    List<List<String>> possible = new ArrayList<>(List.of(settled(nodes)));
    changes.forEach((node, phase) -> {
      if (phase != Phase.REMOVED) {
        for (List<String> others : List.copyOf(possible)) {
          possible.add(Stream.concat(others.stream(), Stream.of(node)).toList());
        }
      }
    });
    return changes.isEmpty() ? first : possible;
  }

  private boolean is(String node, Phase phase) {
    return changes.get(node) == phase;
  }

  private void enter(String node, Phase phase) {
    changes.put(node, phase);
  }

  /** Requests a removal without waiting. The node keeps running until a later step completes it. */
  void sendRemoval(String node, Runnable then) {
    if (changes.isEmpty()
        || (overlapsRemovals() && List.copyOf(changes.values()).equals(List.of(Phase.LEAVING)))) {
      enter(node, Phase.LEAVING);
      faults.setMember(node, false);
      Runnable end = request.begin(() -> {});
      faults.act(new OperatorAction(Verb.REMOVE, ActionFault.MEMBERS, node), seen -> end.run());
    } else {
      refuseRemoval(node);
    }
    then.run();
  }

  private void refuseRemoval(String node) {
    doubts.add(
        Doubt.of(
            "%s was not removed: 'add %s' must end first, with all nodes in."
                .formatted(node, changing().orElseThrow())));
  }

  void remove(String node, Runnable then) {
    if (!changes.isEmpty() && !is(node, Phase.LEAVING)) {
      if (!is(node, Phase.REMOVED)) {
        refuseRemoval(node);
      }
      then.run();
      return;
    }
    enter(node, Phase.LEAVING);
    faults.setMember(node, false);
    Runnable end = request.begin(then);
    act(
        Verb.REMOVE,
        node,
        Phase.REMOVED,
        () -> {
          if (is(node, Phase.REMOVED)) {
            faults.retire(node, end);
          } else {
            end.run();
          }
        });
  }

  /** Takes a node through its remaining phases, and stops at the first that fails. */
  void add(String node, Turn turn, Runnable then) {
    if (!changes.containsKey(node)) {
      doubts.add(Doubt.of(node + " was not added: no step has removed it."));
      then.run();
      return;
    }
    advance(node, turn, then);
  }

  /** After overlapping removals, finishes the other node's pending change before this one joins. */
  private String nextToChange(String wanted) {
    return changes.keySet().stream()
        .filter(node ->
            is(wanted, Phase.REMOVED) && !is(node, Phase.REMOVED) && !is(node, Phase.STARTED))
        .findFirst()
        .orElse(wanted);
  }

  private void advance(String wanted, Turn turn, Runnable then) {
    String node = nextToChange(wanted);
    Phase phase = changes.get(node);
    Runnable next =
        turn.ifItLasts(() -> {
          if (is(node, phase)) {
            then.run();
          } else {
            advance(wanted, turn, then);
          }
        });
    switch (phase) {
      case LEAVING -> remove(node, next);
      case REMOVED -> {
        Runnable end = setup.begin(next);
        faults.back(List.of(node), () -> act(Verb.ERASE, node, Phase.JOINING, end));
      }
      case JOINING -> {
        Runnable ask = turn.ifItLasts(() -> act(Verb.ADD, node, Phase.ADDED, request.begin(next)));
        if (target().startsBeforeJoining()) {
          start(node, ask);
        } else {
          ask.run();
        }
      }
      case ADDED -> {
        enter(node, Phase.STARTED);
        faults.setMember(node, true);
        start(node, next);
      }
      case STARTED -> spread(node, turn, then);
    }
  }

  private void start(String node, Runnable then) {
    if (faults.runs(node) && trial.deployment().exited().contains(node)) {
      faults.restart(Set.of(node));
    }
    Runnable end = setup.begin(then);
    beforeStart.accept(node, () -> faults.reinstate(node, end));
  }

  /** The old membership still counts until every node has taken a write since the change. */
  private void spread(String node, Turn turn, Runnable then) {
    if (faults.in().containsAll(nodes)) {
      faults.fast(turn.ifItLasts(() -> writeFrom(0, turn, then)));
    } else {
      turn.write(List.of(node), served -> then.run());
    }
  }

  private void writeFrom(int index, Turn turn, Runnable then) {
    if (index < nodes.size()) {
      turn.write(
          List.of(nodes.get(index)),
          served -> {
            if (served) {
              writeFrom(index + 1, turn, then);
            } else {
              then.run();
            }
          });
      return;
    }
    trial
        .scheduler()
        .schedule(
            trial.scheduler().now() + SPREAD_NANOS,
            turn.ifItLasts(() -> {
              changes.clear();
              then.run();
            }));
  }

  private void act(Verb verb, String node, Phase ifDone, Runnable then) {
    faults.act(
        new OperatorAction(verb, ActionFault.MEMBERS, node),
        seen -> {
          lastAnswer = seen.seen();
          if (seen.status() == Evidence.Status.INSTALLED) {
            enter(node, ifDone);
          }
          then.run();
        });
  }

  /** Adds the removed nodes again after the last fault. */
  void finish(Turn turn, Runnable then) {
    finish(FINAL_TRIES, turn, then);
  }

  private void finish(int tries, Turn turn, Runnable then) {
    if (isWhole()) {
      then.run();
      return;
    }
    String node = changing().orElseThrow();
    turn.write(
        settled(nodes),
        served -> {
          // After two removals the walk may see no majority, and then does not wait for the write.
          if ((served || changes.size() > 1) && tries > 0) {
            add(node, turn, () -> finish(tries - 1, turn, then));
          } else {
            doubts.add(
                new Doubt(
                    Doubt.Kind.NOT_RECOVERED,
                    "After the last fault, %s did not become a member again: %s."
                        .formatted(node, Secrets.masked(lastAnswer))));
            then.run();
          }
        });
  }

  boolean isWhole() {
    return nodes.stream().allMatch(faults::isMember);
  }

  List<Doubt> doubts() {
    return List.copyOf(doubts);
  }
}
