package dev.ordeal.runner.walk;

import dev.ordeal.nemesis.ActionFault;
import dev.ordeal.nemesis.DiskFault;
import dev.ordeal.nemesis.Fault;
import dev.ordeal.runner.walk.Walk.Position;
import dev.ordeal.runner.walk.WalkStep.Way;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** One run of a {@link RandomWalk}: draws its rounds, each when the one before it has ended. */
final class Rounds implements Walk.Steps {
  private static final long MILLI = 1_000_000;

  /**
   * The number of stalls that ends a walk, which would otherwise spend its remaining time waiting.
   */
  private static final int STALLS_MAX = 3;

  /** By this round, a walk has seen the common events. */
  private static final int LATE_ROUND = 4;

  /** A sweep cuts its rounds short, so it gets one more for this many faults. */
  private static final int STRIKES_PER_ROUND = 4;

  /**
   * A burst overwrites its keys, which would hide a mistake where the last snapshot meets the log.
   */
  private static final int WRITES_AFTER_LOAD = 12;

  private final RandomWalk walk;

  private final Position position;
  private final StepDraw draw;
  private final ActionRounds actions;
  private final Optional<Halves> halves;
  private final Outages outages = new Outages();

  /** The members at the beginning of the round. */
  private List<String> nodes;

  /** The nodes that every quorum has, such as a single coordinator. */
  private final List<String> indispensable;

  private final Deque<WalkStep> round = new ArrayDeque<>();

  /**
   * How many of twelve rounds are not of the usual kind. Half of the walks have depositions,
   * staircases and minorities, and the others have catch-ups.
   */
  private final int depositions;

  private final int staircases;
  private final int minorities;
  private final int catchUps;

  /** The last rounds of a walk of elections. */
  private final List<List<Term>> textbook;

  /** The present round, while it has more steps to draw. */
  private Optional<LeaderRound> deposition = Optional.empty();

  /** The present round, if it is a catch-up. */
  private Optional<CatchUp> catchUp = Optional.empty();

  /** The nodes whose disks the traps of this round would fill. */
  private final List<String> filling = new ArrayList<>();

  /** Stays out for some rounds, and then catches up from nodes that have been behind themselves. */
  private Optional<String> straggler = Optional.empty();

  private int rounds;
  private int strikes;
  private int stalls;
  private boolean isSlow;
  private boolean hasLoaded;
  private boolean hasGathered;

  /** Each injected fault gets one extra round, since a search counts on it. */
  private final Deque<Fault> unused;

  /** Whether the present round has ended all faults, since the cluster refused writes. */
  private boolean isLastChance;

  Rounds(RandomWalk walk, Position position) {
    this.walk = walk;
    this.unused = new ArrayDeque<>(walk.injected());
    this.nodes = walk.nodes();
    this.position = position;
    this.draw = new StepDraw(walk, position);
    this.actions = new ActionRounds(walk, position, draw);
    this.indispensable =
        nodes.stream().filter(node -> !isQuorum(without(nodes, List.of(node)))).toList();
    boolean isMixed = nodes.size() > 2 && draw.oneIn(2);
    this.depositions =
        isMixed && (draw.has(Way.CUT) || draw.has(Way.PAUSE)) ? draw.any(List.of(0, 2, 6)) : 0;
    this.staircases = isMixed ? draw.any(List.of(1, 2, 4)) : 0;
    this.minorities = isMixed && nodes.size() > 4 && draw.has(Way.CUT) ? 4 : 0;
    this.catchUps = isMixed ? 0 : 10;
    this.halves =
        walk.text().kind() == WalkText.Kind.LONG
            ? Optional.of(new Halves(walk.text().ways(nodes.size()), draw.oneIn(2)))
            : Optional.empty();
    this.textbook = isOfElections() ? Term.drawTextbook(draw) : List.of();
  }

  @Override
  public Optional<WalkStep> next() {
    if (position.stalled()) {
      stalls++;
      deposition = Optional.empty();
    }
    if (position.sprung() || position.stalled()) {
      round.clear();
    }
    if (halves.filter(each -> !each.areOver()).isPresent()) {
      limitOutages();
    }
    if (round.isEmpty() && halves.isPresent()) {
      halves.get().advance(position.cost(), rounds);
      // Only a restart may end a stall, or a full disk.
      draw.allowOnly(
          position.stalled() || !filling.isEmpty()
              ? walk.text().ways(walk.nodes().size())
              : halves.get().ways());
    }
    draw.takeStrike().ifPresent(this::afterStrike);
    if (round.isEmpty() && deposition.isPresent()) {
      round.addAll(deposition.get().more());
      deposition = deposition.filter(each -> !round.isEmpty());
    }
    boolean goesOn =
        rounds - strikes / STRIKES_PER_ROUND < walk.text().roundsMax()
            && position.nowNanos() < walk.untilNanos()
            && halves.filter(Halves::areOver).isEmpty()
            && stalls < STALLS_MAX
            && !(isLastChance && position.refusesWrites());
    if (round.isEmpty() && goesOn) {
      rounds++;
      position.removeTraps();
      drawRound();
    }
    if (halves.isPresent()) {
      splitRead();
    }
    WalkStep step = round.poll();
    if (step instanceof WalkStep.AtEvent trap && trap.then().way() == Way.FULL) {
      filling.addAll(trap.nodes());
    }
    isSlow =
        step instanceof WalkStep.Slow
            || step instanceof WalkStep.Inject
            || (isSlow && !(step instanceof WalkStep.Fast));
    return Optional.ofNullable(step);
  }

  /**
   * Brings all nodes back after a request without an answer, or before a round that may have one.
   */
  private void limitOutages() {
    outages.note(position);
    boolean isBetweenRounds = round.isEmpty() && deposition.isEmpty() && !position.sprung();
    if ((position.unanswered() || (isBetweenRounds && outages.areTooCostly()))
        && !hasGathered
        && !position.stalled()
        && !position.in().containsAll(members())) {
      hasGathered = true;
      nodes = members();
      round.clear();
      deposition = Optional.empty();
      position.removeTraps();
      if (!position.unanswered()) {
        // A round can be over in milliseconds, before any node has missed a heartbeat.
        round.add(draw.aWhile(10));
      }
      round.add(new WalkStep.Fast());
      gather();
    }
  }

  /** A read waits for each of its nodes in turn, and could not be given up after the first. */
  private void splitRead() {
    if (round.peek() instanceof WalkStep.Read read && read.nodes().size() > 1) {
      round.pop();
      round.push(new WalkStep.Read(read.nodes().subList(1, read.nodes().size())));
      round.push(new WalkStep.Read(read.nodes().subList(0, 1)));
    }
  }

  /** A sweep restarts the victims at once, and aims at their recovery. */
  private void afterStrike(WalkStep.Out fault) {
    deposition = Optional.empty();
    strikes += draw.sweeps() ? 1 : 0;
    if (fault.way() == Way.FULL) {
      filling.addAll(fault.nodes());
    } else if (draw.sweeps()
        && halves.filter(Halves::areOver).isEmpty()
        && (fault.way() == Way.KILL || fault.way() == Way.POWER)
        && !draw.oneIn(6)) {
      round.add(sweep());
      back(fault.nodes());
      round.add(new WalkStep.Read(fault.nodes()));
      round.add(new WalkStep.Write(fault.nodes()));
    }
  }

  private WalkStep sweep() {
    return draw.aimed(nodes, any -> true, rounds >= LATE_ROUND);
  }

  private List<String> members() {
    return walk.nodes().stream().filter(position::isMember).toList();
  }

  private void drawRound() {
    hasGathered = false;
    nodes = members();
    filling.removeAll(position.in());
    if (position.sprung() && !filling.isEmpty()) {
      round.addAll(draw.afterFilling(List.copyOf(filling)));
    }
    filling.clear();
    if (isSlow && !position.sprung()) {
      round.add(new WalkStep.Fast());
    }
    Optional<CatchUp> interrupted = catchUp.filter(last -> position.sprung());
    catchUp = Optional.empty();
    isLastChance = position.refusesWrites() && !position.stalled();
    if (isLastChance) {
      round.add(new WalkStep.Fast());
      gather();
      return;
    }
    if (!hasLoaded && walk.text().load() > 0 && !position.stalled()) {
      hasLoaded = true;
      rounds--;
      load();
      return;
    }
    if (!unused.isEmpty() && !position.eventKinds().isEmpty() && !position.stalled()) {
      rounds--;
      weaken(unused.remove());
      return;
    }
    if (draw.sweeps()) {
      round.add(sweep());
    }
    if (!walk.injected().isEmpty() && !position.in().isEmpty() && draw.oneIn(3)) {
      Fault fault = draw.any(walk.injected());
      if (WalkText.isInjected(fault.family())) {
        round.addAll(draw.inject(fault, position.in()));
      } else if (!position.stalled()) {
        weaken(fault);
        return;
      }
    }
    int lot = draw.below(12);
    if (position.stalled()) {
      // Restart all nodes, as an operator would. Damage from a stall shows only after it.
      regroup(nodes, List.of());
    } else if (interrupted.isPresent()) {
      leaveSources(interrupted.get());
    } else if (mayAct() && actions.isDue(rounds)) {
      act();
    } else if (isOfElections()) {
      elect();
    } else if (lot < catchUps && canCatchUp()) {
      catchUp();
    } else if (!position.sprung() && lot >= 12 - minorities) {
      gather();
      deposition = Optional.of(Deposition.ofMinority(nodes, position, draw));
    } else if (position.sprung()
        || lot >= depositions + (outages.areTooCostly() ? 0 : staircases)) {
      shift();
    } else if (lot < depositions) {
      gather();
      deposition =
          Optional.of(
              halves.isPresent() && !outages.areTooCostly() && draw.oneIn(3)
                  ? succession(Term.drawSequence(draw))
                  : Deposition.ofLeader(nodes, position, draw));
    } else {
      staircase();
    }
  }

  private boolean isOfElections() {
    return walk.text().kind() == WalkText.Kind.ELECTIONS && nodes.size() > 2;
  }

  /** Actions come after all elections, because an emptied disk can repair their damage. */
  private boolean mayAct() {
    return !isOfElections() || rounds == walk.text().roundsMax();
  }

  /** Removals overlap only in a last round, since they can leave too few members for another. */
  private void act() {
    boolean canOverlap =
        walk.actions().contains(ActionFault.MEMBERS)
            && position.overlapsRemovals()
            && position.changing().isEmpty()
            && draw.has(Way.CUT)
            && draw.has(WalkStep.Part.LINKS);
    if (canOverlap && isOfElections()) {
      gather();
      deposition = Optional.of(Deposition.ofRemovals(nodes, position, draw));
    } else {
      round.addAll(actions.round());
    }
  }

  private void elect() {
    gather();
    int drawnRounds = walk.text().roundsMax() - textbook.size();
    if (rounds > drawnRounds) {
      deposition = Optional.of(succession(textbook.get(rounds - drawnRounds - 1)));
    } else if (rounds == drawnRounds && RivalCandidates.isPossible(draw) && !draw.oneIn(3)) {
      deposition = Optional.of(new RivalCandidates(nodes, position, draw));
    } else if ((draw.has(Way.CUT) || draw.has(Way.PAUSE)) && draw.oneIn(4)) {
      deposition = Optional.of(Deposition.ofLeader(nodes, position, draw));
    } else {
      deposition = Optional.of(succession(Term.drawSequence(draw)));
    }
  }

  private LeaderRound succession(List<Term> terms) {
    return new Succession(nodes, position, draw, this::firstQuorum, terms);
  }

  /** Lets a minority miss many writes, so that it needs a snapshot in the next round. */
  private void load() {
    List<String> in = firstQuorum(draw.shuffled(nodes));
    // Not every system writes without that minority, so a small burst comes before.
    round.add(new WalkStep.Load(nodes, Math.min(walk.text().load(), WalkText.SMALL_LOAD)));
    round.addAll(draw.out(without(nodes, in)));
    round.add(new WalkStep.Load(in, walk.text().load()));
    round.addAll(Collections.nCopies(WRITES_AFTER_LOAD, new WalkStep.Write(in)));
  }

  /**
   * Injects a fault while all nodes are in, since a bare majority would only stall. No node must
   * answer then, so no step waits for one.
   */
  private void weaken(Fault fault) {
    gather();
    // Files may be damaged on only one minority in the whole walk.
    round.add(draw.injection(fault, fault instanceof DiskFault ? nodes.subList(0, 1) : nodes));
    for (String node : draw.shuffled(nodes)) {
      round.addAll(
          List.of(
              draw.aWhile(8),
              new WalkStep.Send(true, List.of(node)),
              draw.aWhile(3),
              new WalkStep.Send(false, nodes)));
    }
    round.addAll(List.of(draw.aWhile(3), new WalkStep.Fast(), new WalkStep.Read(nodes)));
  }

  /** Goes from one majority to another. */
  private void shift() {
    List<String> in = position.in();
    if (position.sprung() && draw.oneIn(2)) {
      round.add(draw.aWhile(7));
    }
    // The victims of a trap may stay out, so that the others go on without them.
    boolean stays = position.sprung() && isQuorum(in) && draw.oneIn(2);
    List<String> next = stays ? in : nextIn(in);
    List<String> leaving = without(in, next);
    List<String> coming = without(next, in);
    boolean outFirst = coming.isEmpty() || !draw.oneIn(3);
    if (outFirst) {
      round.addAll(draw.out(leaving));
    }
    if (isSlow && position.sprung()) {
      round.add(new WalkStep.Fast());
    }
    round.addAll(draw.slow(next));
    // Most traps wait for the recovery, and the others for the operations after it.
    boolean traps = draw.below(5) < 3;
    boolean late = traps && draw.oneIn(6);
    if (traps && !late) {
      round.addAll(draw.traps(position.eventKinds(), next, coming));
    }
    back(coming);
    if (!outFirst) {
      round.add(draw.aWhile(7));
      round.addAll(draw.out(leaving));
    }
    serve(next, /* afresh= */ false, late);
  }

  /** Mostly a bare majority, and mostly with those that were out: they know least. */
  private List<String> nextIn(List<String> in) {
    List<String> order = draw.shuffled(nodes);
    if (!draw.oneIn(4)) {
      order.sort(Comparator.comparing(in::contains));
    }
    straggler = nextStraggler(without(nodes, in));
    straggler.ifPresent(order::remove);
    List<String> chosen = draw.oneIn(4) ? order : firstQuorum(order);
    if (chosen.size() == nodes.size() && in.size() == nodes.size()) {
      // Nothing would happen in this round.
      restart(draw.oneIn(2) ? nodes : List.of(draw.any(nodes)));
    } else if (!indispensable.isEmpty() && draw.oneIn(3)) {
      restart(List.of(draw.any(indispensable)));
    }
    return nodes.stream().filter(chosen::contains).toList();
  }

  private void restart(List<String> gone) {
    round.addAll(draw.underWay(true, gone));
    round.add(new WalkStep.Out(draw.way(), gone));
    round.add(draw.aWhile(9));
    back(gone);
  }

  private Optional<String> nextStraggler(List<String> out) {
    if (straggler.filter(out::contains).isPresent()) {
      return straggler.filter(node -> !draw.oneIn(3));
    }
    return nodes.size() > 3 && out.size() > 1 && draw.oneIn(2)
        ? Optional.of(draw.any(out)).filter(node -> isQuorum(without(nodes, List.of(node))))
        : Optional.empty();
  }

  private void serve(List<String> in, boolean afresh, boolean traps) {
    // Half of the rounds read first: a write can repair what a node has lost.
    if (draw.oneIn(2)) {
      round.add(new WalkStep.Write(draw.shuffled(in)));
    }
    // Nodes that stayed in were read in the last round, and all nodes are read at the end.
    List<String> asked =
        in.stream().filter(node -> !position.in().contains(node) || draw.oneIn(2)).toList();
    round.add(new WalkStep.Read(asked.isEmpty() || afresh ? in : asked));
    if (traps) {
      round.addAll(draw.traps(position.eventKinds(), in, List.of()));
    }
    if (draw.has(Way.PAUSE) && !position.eventKinds().isEmpty() && draw.oneIn(8)) {
      round.addAll(draw.underWay(true, in));
      round.add(new WalkStep.PauseClients((500 * MILLI) << draw.below(7)));
    }
    for (int i = (draw.below(3) + (traps ? 1 : 0)) * position.writesPerRound(); i > 0; i--) {
      round.add(new WalkStep.Write(List.of(draw.any(in))));
    }
    List<String> out = without(nodes, in);
    if ((draw.has(Way.CUT) || draw.has(Way.PAUSE)) && !out.isEmpty() && draw.oneIn(2)) {
      // It may still think that it leads.
      round.add(new WalkStep.Read(out));
    }
  }

  /** A catch-up needs a majority that can write, a node that misses the write, and events. */
  private boolean canCatchUp() {
    List<String> in = position.in();
    return isQuorum(in) && in.size() < nodes.size() && !position.eventKinds().isEmpty();
  }

  /** Lets the nodes that are out catch up from as few others as possible, and sets a trap. */
  private void catchUp() {
    List<String> in = position.in();
    List<String> order = draw.shuffled(nodes);
    order.sort(Comparator.comparing(in::contains));
    List<String> next = firstQuorum(order);
    CatchUp drawn = CatchUp.of(next, in);
    catchUp = Optional.of(drawn);
    round.add(new WalkStep.Write(draw.shuffled(in)));
    round.addAll(draw.out(without(in, next)));
    round.addAll(draw.slow(next));
    round.addAll(draw.traps(position.eventKinds(), next, drawn.learners()));
    back(drawn.learners());
    serve(next, /* afresh= */ false, /* traps= */ false);
  }

  /** Forms a majority from the learners of an interrupted catch-up, without their sources. */
  private void leaveSources(CatchUp interrupted) {
    List<String> in = position.in();
    List<String> next = firstQuorum(interrupted.sourcesLast(draw.shuffled(nodes)));
    round.addAll(draw.out(without(in, next)));
    if (isSlow) {
      round.add(new WalkStep.Fast());
    }
    back(without(next, in));
    serve(next, /* afresh= */ false, /* traps= */ false);
  }

  /** Takes nodes out one by one with a write after each, so that no two have the same data. */
  private void staircase() {
    gather();
    List<String> gone = new ArrayList<>();
    for (String node : draw.shuffled(nodes)) {
      List<String> left = without(without(nodes, gone), List.of(node));
      if (isQuorum(left)) {
        gone.add(node);
        round.add(new WalkStep.Out(draw.way(), List.of(node)));
        round.add(new WalkStep.Write(draw.shuffled(left)));
      }
    }
    regroup(without(nodes, gone), gone);
  }

  /**
   * Takes the rest out, and brings a majority back one by one, starting with the node that is
   * furthest behind.
   */
  private void regroup(List<String> last, List<String> gone) {
    round.add(new WalkStep.Out(draw.restartIfAny(), last));
    List<String> order = new ArrayList<>(gone);
    order.addAll(draw.shuffled(last));
    List<String> next = new ArrayList<>(gone.isEmpty() ? order : firstQuorum(order));
    List<String> first = List.of(next.remove(0));
    if (draw.oneIn(3)) {
      round.addAll(draw.traps(position.eventKinds(), first, first));
    }
    back(first);
    for (String node : draw.shuffled(next)) {
      round.add(draw.aWhile(8));
      back(List.of(node));
    }
    next.addAll(first);
    serve(nodes.stream().filter(next::contains).toList(), /* afresh= */ true, /* traps= */ false);
  }

  /** Brings all nodes back, and lets them catch up. */
  private void gather() {
    List<String> out = without(nodes, position.in());
    if (!out.isEmpty()) {
      back(out);
      round.add(new WalkStep.Read(out));
    }
    round.add(new WalkStep.Write(draw.shuffled(nodes)));
  }

  private void back(List<String> some) {
    if (!some.isEmpty()) {
      round.add(new WalkStep.Back(some));
    }
  }

  /** Takes nodes in this order, but none whose groups have enough already. */
  private List<String> firstQuorum(List<String> order) {
    List<String> chosen = new ArrayList<>();
    for (String node : order) {
      List<List<String>> own =
          walk.groups().stream().filter(group -> group.contains(node)).toList();
      if (chosen.isEmpty() || !position.hasQuorum(chosen, own.isEmpty() ? walk.groups() : own)) {
        chosen.add(node);
      }
    }
    return chosen;
  }

  private boolean isQuorum(List<String> in) {
    return position.hasQuorum(in, walk.groups());
  }

  static List<String> without(List<String> all, List<String> some) {
    return all.stream().filter(node -> !some.contains(node)).toList();
  }
}
