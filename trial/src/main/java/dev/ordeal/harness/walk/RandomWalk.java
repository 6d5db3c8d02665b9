package dev.ordeal.harness.walk;

import dev.ordeal.harness.walk.WalkStep.Part;
import dev.ordeal.harness.walk.WalkStep.Way;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Draws a walk in rounds. A round chooses who is in, takes the others out, waits until the cluster
 * serves, reads the last writes at every node that is in, and writes a little. It knows nothing of
 * the system.
 *
 * @param groups the sets of nodes that each need a majority
 * @param untilNanos no round begins after this time
 */
public record RandomWalk(
    List<String> nodes, List<List<String>> groups, WalkText text, long untilNanos, long seed)
    implements Walk {
  private static final long MICRO = 1_000;
  private static final long MILLI = 1_000_000;

  @Override
  public Steps begin() {
    return new Rounds();
  }

  @Override
  public boolean hasFaults() {
    return true;
  }

  @Override
  public boolean guesses() {
    return true;
  }

  @Override
  public boolean drivesClients() {
    return true;
  }

  /** Returns whether these nodes are a majority of every group. */
  public static boolean isMajority(List<String> in, List<List<String>> groups) {
    return groups.stream()
        .allMatch(group -> 2 * group.stream().filter(in::contains).count() > group.size());
  }

  private final class Rounds implements Steps {
    private final SplittableRandom random = new SplittableRandom(seed);
    private final List<Way> ways =
        Arrays.stream(Way.values())
            .filter(way -> text.faults().contains(way.fault))
            .filter(
                way ->
                    way != Way.CUT || nodes.size() > 1 || !text.faults().contains(Way.KILL.fault))
            .toList();
    private final Deque<WalkStep> round = new ArrayDeque<>();
    private int rounds;
    private boolean isSlow;

    @Override
    public Optional<WalkStep> next(Position position) {
      if (position.sprung()) {
        round.clear();
      }
      if (round.isEmpty() && rounds < text.roundsMax() && position.nowNanos() < untilNanos) {
        rounds++;
        position.removeTraps();
        draw(position);
      }
      WalkStep step = round.poll();
      isSlow = step instanceof WalkStep.Slow || (isSlow && !(step instanceof WalkStep.Fast));
      return Optional.ofNullable(step);
    }

    private void draw(Position position) {
      List<String> in = position.in();
      if (position.sprung() && random.nextBoolean()) {
        round.add(new WalkStep.Wait((50L << random.nextInt(7)) * MILLI));
      }
      // The victims of a trap may stay out, so that the others go on without them.
      boolean stays = position.sprung() && isMajority(in, groups) && random.nextBoolean();
      List<String> next = stays ? in : nextIn(in);
      List<String> leaving = in.stream().filter(node -> !next.contains(node)).toList();
      List<String> coming = next.stream().filter(node -> !in.contains(node)).toList();
      boolean outFirst = coming.isEmpty() || random.nextInt(3) > 0;
      if (outFirst) {
        out(leaving);
      }
      slow(next);
      // Most traps wait for the recovery, and the others for the operations after it.
      boolean traps = !position.eventKinds().isEmpty() && random.nextInt(5) < 3;
      boolean late = traps && random.nextInt(6) == 0;
      if (traps && !late) {
        trap(position.eventKinds(), next);
      }
      if (!coming.isEmpty()) {
        round.add(new WalkStep.Back(coming));
      }
      if (!outFirst) {
        round.add(new WalkStep.Wait((50L << random.nextInt(7)) * MILLI));
        out(leaving);
      }
      // Half of the rounds read first: a write can repair what a node has lost.
      if (random.nextBoolean()) {
        round.add(new WalkStep.Write(shuffled(next)));
      }
      round.add(new WalkStep.Read(next));
      if (late) {
        trap(position.eventKinds(), next);
      }
      for (int i = random.nextInt(3) + (late ? 1 : 0); i > 0; i--) {
        round.add(new WalkStep.Write(List.of(any(next))));
      }
      List<String> out = nodes.stream().filter(node -> !next.contains(node)).toList();
      boolean mayBeAlive = ways.contains(Way.CUT) || ways.contains(Way.PAUSE);
      if (mayBeAlive && !out.isEmpty() && random.nextBoolean()) {
        // It may still think that it leads.
        round.add(new WalkStep.Read(out));
      }
    }

    /** Mostly a bare majority, and mostly with those that were out: they know least. */
    private List<String> nextIn(List<String> in) {
      List<String> order = shuffled(nodes);
      if (random.nextInt(4) > 0) {
        order.sort(Comparator.comparing(in::contains));
      }
      int size = random.nextInt(4) == 0 ? nodes.size() : 1;
      while (!isMajority(order.subList(0, size), groups)) {
        size++;
      }
      List<String> chosen = order.subList(0, size);
      if (chosen.size() == nodes.size() && in.size() == nodes.size()) {
        // Nothing would happen in this round.
        List<String> gone = random.nextBoolean() ? nodes : List.of(any(nodes));
        round.add(new WalkStep.Send(true, gone));
        round.add(new WalkStep.Wait((100L << random.nextInt(7)) * MICRO));
        round.add(new WalkStep.Out(any(ways), gone));
        round.add(new WalkStep.Wait((50L << random.nextInt(9)) * MILLI));
        round.add(new WalkStep.Back(gone));
      }
      return nodes.stream().filter(chosen::contains).toList();
    }

    private void out(List<String> leaving) {
      if (!leaving.isEmpty() && random.nextBoolean()) {
        // They leave with an operation under way, which some nodes know of and others do not.
        round.add(new WalkStep.Send(random.nextBoolean(), leaving));
        round.add(new WalkStep.Wait((100L << random.nextInt(7)) * MICRO));
      }
      for (String node : leaving) {
        Way way = any(ways);
        round.add(new WalkStep.Out(way, List.of(node)));
        if (way == Way.CUT && random.nextInt(3) == 0) {
          // A leader that is cut off stores what nobody else gets.
          round.add(new WalkStep.Write(List.of(node)));
        }
      }
    }

    private void slow(List<String> next) {
      if (isSlow) {
        round.add(new WalkStep.Fast());
      }
      if (text.faults().contains(Part.DISK.fault)) {
        for (String node : next) {
          if (random.nextInt(3) == 0) {
            long nanos = (50L << random.nextInt(6)) * MILLI;
            round.add(new WalkStep.Slow(Part.DISK, List.of(node), nanos));
          }
        }
      }
      if (text.faults().contains(Part.LINKS.fault) && random.nextInt(3) == 0) {
        long nanos = (10L << random.nextInt(6)) * MILLI;
        round.add(new WalkStep.Slow(Part.LINKS, List.of(any(next)), nanos));
      }
    }

    /** Draws the kind before the node, so that a rare rename counts as much as all heartbeats. */
    private void trap(List<EventKind> seen, List<String> next) {
      Family family = any(seen.stream().map(Family::of).distinct().flatMap(Family::lots).toList());
      EventKind kind = any(seen.stream().filter(each -> Family.of(each) == family).toList());
      int count = 1 + random.nextInt(2);
      for (String node : random.nextInt(3) > 0 ? next : List.of(any(next))) {
        List<String> victims =
            switch (random.nextInt(3)) {
              case 0 -> List.of(node);
              case 1 -> next;
              default -> next.stream().filter(each -> random.nextBoolean()).toList();
            };
        WalkStep.Out then =
            new WalkStep.Out(any(ways), victims.isEmpty() ? List.of(node) : victims);
        round.add(new WalkStep.AtEvent(node, kind, count, then));
      }
    }

    private <T> T any(List<T> options) {
      return options.get(random.nextInt(options.size()));
    }

    private List<String> shuffled(List<String> some) {
      List<String> order = new ArrayList<>();
      some.forEach(node -> order.add(random.nextInt(order.size() + 1), node));
      return order;
    }
  }

  /** A program has hundreds of kinds of log lines, which must not crowd out its few files. */
  private enum Family {
    FILES(3),
    NETWORK(2),
    LOG(1);

    private final int weight;

    Family(int weight) {
      this.weight = weight;
    }

    static Family of(EventKind kind) {
      return switch (kind.action()) {
        case LOG -> LOG;
        case SEND, CONNECT -> NETWORK;
        default -> FILES;
      };
    }

    Stream<Family> lots() {
      return Collections.nCopies(weight, this).stream();
    }
  }
}
