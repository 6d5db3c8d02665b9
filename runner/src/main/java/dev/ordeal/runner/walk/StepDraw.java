package dev.ordeal.runner.walk;

import dev.ordeal.nemesis.Fault;
import dev.ordeal.nemesis.FaultContext;
import dev.ordeal.nemesis.FaultInjection;
import dev.ordeal.runner.walk.WalkStep.Part;
import dev.ordeal.runner.walk.WalkStep.Way;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Draws the small parts of which {@link Rounds} are made, from the faults that a walk may use. */
final class StepDraw {
  private static final long MICRO = 1_000;
  private static final long MILLI = 1_000_000;

  private final SplittableRandom random;
  private final List<String> faults;
  private final List<Way> ways;
  private final Walk.Position position;
  private final Aims aims;
  private final int strikesMax;
  private final Set<RoleEvent> struck = new HashSet<>();

  /** The ways that are drawn at present. */
  private List<Way> allowed;

  /** The fault that an aimed trap has chosen, until {@link #takeStrike}. */
  private Optional<WalkStep.Out> strike = Optional.empty();

  StepDraw(RandomWalk walk, Walk.Position position) {
    this.position = position;
    this.random = new SplittableRandom(walk.seed());
    this.faults = walk.text().faults();
    this.ways = walk.text().ways(walk.nodes().size());
    this.allowed = ways;
    this.aims = new Aims(walk.seed(), ways);
    this.strikesMax = Aims.strikesOfSweep(walk.text());
  }

  void allowOnly(List<Way> some) {
    allowed = some;
  }

  boolean sweeps() {
    return aims.sweeps() && struck.size() < strikesMax && !position.eventKinds().isEmpty();
  }

  Optional<WalkStep.Out> takeStrike() {
    Optional<WalkStep.Out> last = strike;
    strike = Optional.empty();
    return last;
  }

  /**
   * Returns the trap for the first event of these nodes that the walk aims at and has not struck.
   *
   * @param isLate whether a kind that comes only now is rare, so that no search could aim at it
   */
  WalkStep aimed(List<String> nodes, Predicate<EventKind> among, boolean isLate) {
    return new WalkStep.Aimed((node, event, isFirstOfKind) -> {
      if (struck.contains(event) || !nodes.contains(node) || !among.test(event.kind())) {
        return Optional.empty();
      }
      Optional<Way> way =
          isLate && isFirstOfKind && oneIn(2) ? Optional.of(restartIfAny()) : aims.at(event);
      if (way.filter(allowed::contains).isEmpty() || !position.in().contains(node)) {
        return Optional.empty();
      }
      struck.add(event);
      boolean isAlone = way.get().isOfDisk() || !oneIn(aims.sweeps() ? 5 : 2);
      strike = Optional.of(new WalkStep.Out(way.get(), isAlone ? List.of(node) : position.in()));
      return strike;
    });
  }

  boolean has(Way way) {
    return ways.contains(way);
  }

  /** Unlike {@link #has(Way)}, this follows the {@link Halves} of a long walk. */
  boolean allows(Way way) {
    return allowed.contains(way);
  }

  boolean mayRestart() {
    return allows(Way.KILL) || allows(Way.POWER);
  }

  boolean has(Part part) {
    return faults.contains(part.fault);
  }

  /** Returns a way that takes a node out at once. */
  Way way() {
    return any(allowed.stream().filter(way -> !way.isOfDisk()).toList());
  }

  /** Returns a way that ends the process, or any other way if none is allowed. */
  Way restartIfAny() {
    List<Way> ending = Stream.of(Way.KILL, Way.POWER).filter(allowed::contains).toList();
    return ending.isEmpty() ? way() : any(ending);
  }

  /** Returns a wait of 50 ms, doubled between 0 and {@code lengths - 1} times. */
  WalkStep aWhile(int lengths) {
    return new WalkStep.Wait((50 * MILLI) << below(lengths));
  }

  /** Sends an operation, and waits until some nodes know of it and others do not. */
  List<WalkStep> underWay(boolean writes, List<String> nodes) {
    return List.of(new WalkStep.Send(writes, nodes), new WalkStep.Wait((100 * MICRO) << below(7)));
  }

  /**
   * Returns a write to a key that exists. Many clients create a key with several requests, and a
   * leader without a majority gets only the first of them.
   */
  Optional<WalkStep> overwrite(List<String> nodes) {
    return position.overwrite().map(change -> new WalkStep.Change(nodes, change));
  }

  /** Takes nodes out, each in its own way. */
  List<WalkStep> out(List<String> leaving) {
    List<WalkStep> steps = new ArrayList<>();
    if (!leaving.isEmpty() && oneIn(2)) {
      steps.addAll(underWay(oneIn(2), leaving));
    }
    for (String node : leaving) {
      Way way = any(allowed);
      steps.add(new WalkStep.Out(way, List.of(node)));
      if (way.isOfDisk() || (way == Way.CUT && oneIn(3))) {
        // A leader that is cut off stores what nobody else gets, and a disk fails only in use.
        overwrite(List.of(node)).filter(any -> way == Way.CUT).ifPresent(steps::add);
        steps.add(new WalkStep.Write(List.of(node)));
      }
      if (way == Way.FULL) {
        steps.addAll(afterFilling(List.of(node)));
      }
    }
    return steps;
  }

  /**
   * Takes nodes with a full disk out completely after a short wait, because many programs retry in
   * a busy loop.
   */
  List<WalkStep> afterFilling(List<String> nodes) {
    return List.of(aWhile(3), new WalkStep.Out(restartIfAny(), nodes));
  }

  /** Injects a fault. Unless systems must tolerate it, it ends before the next one. */
  List<WalkStep> inject(Fault fault, List<String> nodes) {
    WalkStep step = injection(fault, nodes);
    if (step instanceof WalkStep.Reset) {
      return Stream.concat(underWay(true, nodes).stream(), Stream.of(step)).toList();
    }
    return fault.isTolerable() ? List.of(step) : List.of(step, aWhile(8), new WalkStep.Fast());
  }

  WalkStep injection(Fault fault, List<String> nodes) {
    FaultInjection chosen = fault.choose(new FaultContext(nodes, Map.of()), random.split());
    return WalkStep.Reset.isStepOf(fault)
        ? new WalkStep.Reset(InjectionText.nodes(chosen))
        : new WalkStep.Inject(fault, chosen);
  }

  /** Slows some disks and links of these nodes. */
  List<WalkStep> slow(List<String> nodes) {
    List<WalkStep> steps = new ArrayList<>();
    for (String node : has(Part.DISK) ? nodes : List.<String>of()) {
      if (oneIn(3)) {
        steps.add(new WalkStep.Slow(Part.DISK, List.of(node), (50 * MILLI) << below(6)));
      }
    }
    if (has(Part.LINKS) && oneIn(4)) {
      steps.add(new WalkStep.Slow(Part.LINKS, List.of(any(nodes)), (10 * MILLI) << below(6)));
    }
    return steps;
  }

  /**
   * Draws the kind before the node, so that a rare rename counts as much as all heartbeats.
   *
   * @param recovering those of the nodes that are about to catch up, which get most traps
   */
  List<WalkStep> traps(List<EventKind> seen, List<String> nodes, List<String> recovering) {
    if (seen.isEmpty()) {
      return List.of();
    }
    Family family = any(seen.stream().map(Family::of).distinct().flatMap(Family::lots).toList());
    EventKind kind = any(seen.stream().filter(each -> Family.of(each) == family).toList());
    // A handshake has several messages, but most files are written once in a recovery.
    int count = family == Family.NETWORK ? 1 + below(4) : oneIn(5) ? 2 : 1;
    List<String> watched =
        !recovering.isEmpty() && oneIn(2) ? recovering : oneIn(2) ? List.of(any(nodes)) : nodes;
    if (family != Family.NETWORK && oneIn(2)) {
      return List.of(aimed(watched, each -> Family.of(each) == family, /* isLate= */ false));
    }
    List<WalkStep> traps = new ArrayList<>();
    for (String node : watched) {
      Way way = any(allowed);
      List<String> victims =
          switch (way.isOfDisk() ? 0 : below(3)) {
            case 0 -> List.of(node);
            case 1 -> nodes;
            default -> nodes.stream().filter(each -> oneIn(2)).toList();
          };
      WalkStep.Out then = new WalkStep.Out(way, victims.isEmpty() ? List.of(node) : victims);
      traps.add(new WalkStep.AtEvent(node, kind, count, then));
    }
    return traps;
  }

  int below(int bound) {
    return random.nextInt(bound);
  }

  boolean oneIn(int cases) {
    return below(cases) == 0;
  }

  <T> T any(List<T> options) {
    return options.get(below(options.size()));
  }

  List<String> shuffled(List<String> some) {
    List<String> order = new ArrayList<>();
    some.forEach(node -> order.add(below(order.size() + 1), node));
    return order;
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
