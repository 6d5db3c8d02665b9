package dev.ordeal.runner.walk;

import dev.ordeal.nemesis.ActionFault;
import dev.ordeal.runner.walk.WalkStep.Procedure;
import dev.ordeal.simulator.event.ProgramEvent;
import java.util.ArrayList;
import java.util.List;

/** Draws the rounds in which an operator acts, often with a trap in the middle of the action. */
final class ActionRounds {
  /** A walk with actions has its first one by this round. */
  private static final int LATEST_FIRST = 4;

  private final RandomWalk walk;
  private final Walk.Position position;
  private final StepDraw draw;
  private boolean hasActed;

  ActionRounds(RandomWalk walk, Walk.Position position, StepDraw draw) {
    this.walk = walk;
    this.position = position;
    this.draw = draw;
  }

  /** Returns whether the round with this number is one. Without actions, it draws nothing. */
  boolean isDue(int round) {
    return !kinds().isEmpty()
        && ((!hasActed && round >= Math.min(LATEST_FIRST, walk.text().roundsMax()))
            || draw.oneIn(2));
  }

  private List<String> kinds() {
    return walk.actions().stream().filter(kind -> !candidates(kind).isEmpty()).toList();
  }

  private List<String> candidates(String kind) {
    return members().stream()
        .filter(node ->
            switch (kind) {
              case ActionFault.UPGRADE -> !position.upgraded().contains(node);
              case ActionFault.ROLLBACK -> position.upgraded().contains(node);
              default -> true;
            })
        .toList();
  }

  private List<String> members() {
    return walk.nodes().stream().filter(position::isMember).toList();
  }

  List<WalkStep> round() {
    hasActed = true;
    String kind = draw.any(kinds());
    if (position.changing().isPresent() && draw.oneIn(2)) {
      kind = ActionFault.MEMBERS;
    } else if (kinds().contains(ActionFault.UPGRADE)
        && (position.upgraded().isEmpty() || draw.oneIn(2))) {
      kind = ActionFault.UPGRADE;
    }
    List<String> order = draw.shuffled(candidates(kind));
    return switch (kind) {
      case ActionFault.UPGRADE -> roll(Procedure.UPGRADE, order);
      case ActionFault.ROLLBACK -> roll(Procedure.ROLLBACK, order);
      case ActionFault.RESTART -> roll(Procedure.RESTART, order);
      case ActionFault.MEMBERS ->
          position
              .changing()
              .map(node -> around(members(), new WalkStep.Operate(Procedure.ADD, List.of(node))))
              .orElseGet(() ->
                  around(
                      inWithSpare(order.get(0)),
                      new WalkStep.Operate(
                          draw.oneIn(2) ? Procedure.REMOVE : Procedure.REPLACE,
                          order.subList(0, 1))));
      default -> {
        List<String> in =
            position.hasQuorum(position.in(), walk.groups()) && draw.oneIn(2)
                ? position.in()
                : members();
        yield around(in, new WalkStep.Maintain(kind, List.of(draw.any(in))));
      }
    };
  }

  /** Returns the nodes to have in, so that the cluster can spare this one. It may be out itself. */
  private List<String> inWithSpare(String node) {
    List<String> others = position.in().stream().filter(each -> !each.equals(node)).toList();
    return position.hasQuorum(others, walk.groups()) ? position.in() : members();
  }

  /** Mostly takes one node, so that later rounds meet a cluster of two versions. */
  private List<WalkStep> roll(Procedure procedure, List<String> order) {
    boolean takesAll = draw.oneIn(3);
    List<WalkStep> steps =
        around(
            takesAll ? members() : inWithSpare(order.get(0)),
            new WalkStep.Operate(procedure, order.subList(0, 1)));
    for (String node : order.subList(1, takesAll ? order.size() : 1)) {
      steps.add(new WalkStep.Operate(procedure, List.of(node)));
      steps.add(new WalkStep.Write(List.of(node)));
    }
    return steps;
  }

  /** Lets these nodes serve before and after an action. */
  private List<WalkStep> around(List<String> in, WalkStep action) {
    List<WalkStep> steps = new ArrayList<>();
    List<String> coming = in.stream().filter(node -> !position.in().contains(node)).toList();
    if (!coming.isEmpty()) {
      steps.add(new WalkStep.Back(coming));
      steps.add(new WalkStep.Read(coming));
    }
    steps.add(new WalkStep.Write(draw.shuffled(in)));
    if (draw.oneIn(3)) {
      steps.addAll(draw.slow(in));
    }
    if (draw.oneIn(2)) {
      steps.addAll(draw.underWay(true, in));
    }
    if (draw.below(5) < 3) {
      steps.addAll(draw.traps(eventKinds(), in, action.nodes()));
    }
    steps.addAll(List.of(action, new WalkStep.Write(draw.shuffled(in)), new WalkStep.Read(in)));
    return steps;
  }

  /** An action has files and lines of its own, which the walk may not have seen yet. */
  private List<EventKind> eventKinds() {
    return draw.oneIn(3)
        ? position.eventKinds()
        : position.eventKinds().stream()
            .filter(kind -> kind.action() != ProgramEvent.Kind.LOG)
            .map(kind -> new EventKind(kind.after(), kind.action(), "*"))
            .distinct()
            .toList();
  }
}
