package dev.ordeal.runner.walker;

import dev.ordeal.nemesis.ActionFault;
import dev.ordeal.nemesis.Evidence;
import dev.ordeal.nemesis.OperatorAction;
import dev.ordeal.nemesis.OperatorAction.Verb;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.runner.phases.Doubt;
import dev.ordeal.runner.phases.RunningTrial;
import dev.ordeal.runner.walk.WalkStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Takes the steps of an operator. A fault ends such a step, but not the request or the restart that
 * is under way.
 */
final class WalkActions {
  /** The walk's current step. */
  interface Turn {
    /** Returns false once a fault has moved the walk on. */
    boolean lasts();

    /** Writes at one of these nodes, and tells whether it has served. */
    void write(List<String> nodes, Consumer<Boolean> served);

    default Runnable ifItLasts(Runnable rest) {
      return () -> {
        if (lasts()) {
          rest.run();
        }
      };
    }
  }

  /** Work that is under way, and the callbacks that wait for its end. */
  static final class Pending {
    private final List<Runnable> waiting = new ArrayList<>();
    private int open;

    /** Begins the work, and returns the callback that ends it. */
    Runnable begin(Runnable then) {
      open++;
      waiting.add(then);
      return () -> {
        open--;
        while (!isBusy() && !waiting.isEmpty()) {
          waiting.remove(0).run();
        }
      };
    }

    boolean isBusy() {
      return open > 0;
    }

    void await(Runnable then) {
      if (isBusy()) {
        waiting.add(then);
      } else {
        then.run();
      }
    }
  }

  private final FaultInjector faults;

  private final int size;
  private final WalkMembers members;

  /** No step begins while a node is set up. */
  private final Pending setup = new Pending();

  /** Only {@code send remove} begins while another action's request is pending. */
  private final Pending request = new Pending();

  private final Set<String> upgraded = new TreeSet<>();
  private final Set<String> succeeded = new TreeSet<>();
  private final Map<String, String> failures = new TreeMap<>();

  WalkActions(RunningTrial trial, FaultInjector faults) {
    this.faults = faults;

    this.size = trial.deployment().cluster().nodes().size();
    this.members = new WalkMembers(trial, faults, setup, request, this::upgradeIfLast);
  }

  WalkMembers members() {
    return members;
  }

  Pending setup() {
    return setup;
  }

  List<String> upgraded() {
    return List.copyOf(upgraded);
  }

  void take(WalkStep.OfOperator step, String node, Turn turn, Runnable then) {
    Runnable begin = turn.ifItLasts(() -> begin(step, node, turn, turn.ifItLasts(then)));
    if (step instanceof WalkStep.Operate operate
        && operate.procedure() == WalkStep.Procedure.SEND_REMOVE) {
      begin.run();
    } else {
      request.await(begin);
    }
  }

  private void begin(WalkStep.OfOperator step, String node, Turn turn, Runnable then) {
    if (!(step instanceof WalkStep.Operate operate)) {
      act(new OperatorAction(Verb.MAINTAIN, step.kind(), node), turn, request.begin(then));
      return;
    }
    switch (operate.procedure()) {
      case UPGRADE -> {
        upgraded.add(node);
        install(new OperatorAction(Verb.UPGRADE, step.kind(), node), turn, then);
      }
      case ROLLBACK -> {
        upgraded.remove(node);
        install(new OperatorAction(Verb.ROLLBACK, step.kind(), node), turn, then);
      }
      case RESTART -> faults.whileStopped(node, Runnable::run, setup.begin(then));
      case REMOVE -> members.remove(node, then);
      case SEND_REMOVE -> members.sendRemoval(node, then);
      case ADD -> members.add(node, turn, then);
      case REPLACE -> members.remove(node, turn.ifItLasts(() -> members.add(node, turn, then)));
    }
  }

  /** A cluster that is fully upgraded need not take a new member of the old version. */
  private void upgradeIfLast(String node, Runnable then) {
    if (upgraded.size() == size - 1 && upgraded.add(node)) {
      OperatorAction upgrade = new OperatorAction(Verb.UPGRADE, ActionFault.UPGRADE, node);
      faults.whileStopped(node, start -> faults.act(upgrade, seen -> start.run()), then);
    } else {
      then.run();
    }
  }

  private void install(OperatorAction action, Turn turn, Runnable then) {
    faults.whileStopped(action.node(), start -> act(action, turn, start), setup.begin(then));
  }

  private void act(OperatorAction action, Turn turn, Runnable then) {
    faults.act(
        action,
        seen -> {
          if (seen.status() == Evidence.Status.INSTALLED) {
            succeeded.add(action.kind());
          } else if (turn.lasts()) {
            failures.putIfAbsent(action.kind(), seen.seen());
          }
          then.run();
        });
  }

  /** Lets the last request end, and makes every node a member again. */
  void finish(Turn turn, Runnable then) {
    if (!request.isBusy() && members.isWhole()) {
      then.run();
    } else {
      request.await(turn.ifItLasts(() -> members.finish(turn, then)));
    }
  }

  /** Returns a sentence for each action that the walk was to test, and did not. */
  List<Doubt> doubts() {
    List<Doubt> doubts = new ArrayList<>(members.doubts());
    failures.forEach((kind, reason) -> {
      if (!succeeded.contains(kind)) {
        doubts.add(
            Doubt.of(
                "The action '%s' never succeeded: %s.".formatted(kind, Secrets.masked(reason))));
      }
    });
    return doubts;
  }
}
