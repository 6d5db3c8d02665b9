package dev.ordeal.check.transaction;

import dev.ordeal.check.transaction.Contradiction.Step;
import dev.ordeal.check.transaction.IsolationLevel.Reads;
import dev.ordeal.check.transaction.OrderChoices.Choice;
import dev.ordeal.check.transaction.Precedence.Link;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Decides whether a history keeps a level, if none of its reads is wrong by itself.
 *
 * <p>First it looks for a cycle in what is certain. If there is none and the order of some writes
 * is open, it assumes an order. Each cycle found then excludes a combination of assumptions, until
 * there is no cycle or no order left.
 */
final class LevelCheck {
  private static final int NONE = Transactions.NONE;

  private final Transactions transactions;
  private final Observations observations;
  private final VersionOrder order;
  private final VersionChains versions;
  private final IsolationLevel level;
  private final BooleanSupplier outOfTime;
  private final List<Link> known = new ArrayList<>();

  LevelCheck(
      Transactions transactions,
      Observations observations,
      VersionOrder order,
      IsolationLevel level,
      BooleanSupplier outOfTime) {
    this.transactions = transactions;
    this.observations = observations;
    this.order = order;
    this.versions = order.versions();
    this.level = level;
    this.outOfTime = outOfTime;
  }

  Decision decide() {
    if (order.lostUpdate() != null) {
      return Decision.broken(order.lostUpdate());
    }
    for (int[] chains : versions.several()) {
      for (int i = 1; i < chains.length; i++) {
        known.add(new Link(chains[0], chains[i], false));
      }
    }
    if (level.reads() == Reads.ATOMIC) {
      Contradiction fractured =
          new AtomicReads(transactions, observations, order, level.timing()).check(known);
      if (fractured != null) {
        return Decision.broken(fractured);
      }
    }
    Precedence certain = new Precedence(transactions, observations, order, level, known);
    Digraph graph = certain.graph();
    int[] nodes = graph.order();
    if (nodes.length < graph.nodes()) {
      Contradiction found = shortest(graph, nodes, certain);
      // At this level, only reads that must not be fractured tell the order of writes to a
      // register.
      boolean fractured =
          level.reads() == Reads.ATOMIC
              && !transactions.lists()
              && found.cycles().get(0).stream().anyMatch(step -> step.shown() != NONE);
      return Decision.broken(
          fractured ? Contradiction.cycle(Phenomenon.FRACTURED_READ, found.cycles()) : found);
    }
    // An append that was never read can come last, but at snapshot isolation not at the same time
    // as another one.
    boolean open = level.snapshots() || (level.reads() == Reads.SERIAL && !transactions.lists());
    List<int[]> choices = versions.several().stream().filter(those -> those.length > 2).toList();
    return open && !choices.isEmpty()
        ? assume(choices)
        : Decision.holds(transactionsOf(nodes, certain));
  }

  /** Returns the committed transactions among the nodes, and overwrites these to save memory. */
  private int[] transactionsOf(int[] nodes, Precedence meaning) {
    int size = 0;
    for (int node : nodes) {
      if (meaning.isTransaction(node) && observations.committed(meaning.transaction(node))) {
        nodes[size++] = meaning.transaction(node);
      }
    }
    return Arrays.copyOf(nodes, size);
  }

  static Contradiction shortest(Digraph graph, int[] ordered, ShortestCycle.Meaning meaning) {
    ShortestCycle search = new ShortestCycle(graph, meaning);
    List<Step> best = null;
    for (int[] component : Components.of(graph, ordered)) {
      List<Step> cycle = search.in(component);
      best = best == null || cycle.size() < best.size() ? cycle : best;
    }
    return Contradiction.cycle(CycleType.of(best), List.of(best));
  }

  /** Tries orders of the writes whose order is open. */
  private Decision assume(List<int[]> keys) {
    OrderChoices choices = new OrderChoices();
    List<List<Step>> cycles = new ArrayList<>();
    Set<Integer> open = keys.stream().map(chains -> chains[0]).collect(Collectors.toSet());
    List<Link> settled = known.stream().filter(link -> !open.contains(link.before())).toList();
    while (choices.choose()) {
      if (outOfTime.getAsBoolean() || choices.exhausted()) {
        return Decision.open(
            "the order of some writes is open, and none of the "
                + cycles.size()
                + " orders tried was possible in the time given");
      }
      List<Link> links = new ArrayList<>();
      int excluded = cycles.size();
      Map<Integer, List<Integer>> earlier = new HashMap<>();
      for (Choice choice : choices.chosen()) {
        earlier.computeIfAbsent(choice.after(), after -> new ArrayList<>()).add(choice.before());
      }
      for (int[] chains : keys) {
        List<Integer> sorted = sorted(chains, earlier);
        if (sorted == null) {
          exclude(loop(chains, choices), choices, cycles);
          continue;
        }
        links.add(new Link(chains[0], sorted.get(0), false));
        for (int i = 1; i < sorted.size(); i++) {
          links.add(new Link(sorted.get(i - 1), sorted.get(i), true));
        }
      }
      if (cycles.size() > excluded) {
        continue;
      }
      links.addAll(settled);
      Precedence assumed = new Precedence(transactions, observations, order, level, links);
      Digraph graph = assumed.graph();
      int[] nodes = graph.order();
      if (nodes.length == graph.nodes()) {
        return Decision.holds(transactionsOf(nodes, assumed));
      }
      ShortestCycle search = new ShortestCycle(graph, assumed);
      for (int[] component : Components.of(graph, nodes)) {
        exclude(search.in(component), choices, cycles);
      }
    }
    List<List<Step>> needed = choices.core().stream().map(cycles::get).toList();
    return Decision.broken(Contradiction.cycle(CycleType.ofAll(needed), needed));
  }

  private void exclude(List<Step> cycle, OrderChoices choices, List<List<Step>> cycles) {
    cycles.add(cycle);
    choices.exclude(
        cycle.stream()
            .filter(Step::assumes)
            .map(step ->
                new Choice(
                    order.chainOf(step.key(), step.first()),
                    order.chainOf(step.key(), step.second())))
            .toList());
  }

  /** Returns about when the first version of a chain was written. */
  private long time(int chain) {
    int writer = versions.writer(versions.begin(chain));
    if (writer == NONE) {
      return 0;
    }
    long begin = transactions.calls().callRank(writer);
    return 2 * begin
        + (transactions.ok(writer) ? transactions.calls().returnRank(writer) - begin : 0);
  }

  /** Returns the chains of a key after the first in an order that keeps all choices, or null. */
  private List<Integer> sorted(int[] chains, Map<Integer, List<Integer>> earlier) {
    List<Integer> left = others(chains);
    left.sort(Comparator.comparingLong(this::time));
    if (left.stream().noneMatch(earlier::containsKey)) {
      return left;
    }
    Set<Integer> waiting = new LinkedHashSet<>(left);
    List<Integer> sorted = new ArrayList<>();
    while (!waiting.isEmpty()) {
      Integer next = null;
      for (Integer chain : waiting) {
        if (earlier.getOrDefault(chain, List.of()).stream().noneMatch(waiting::contains)) {
          next = chain;
          break;
        }
      }
      if (next == null) {
        return null;
      }
      waiting.remove(next);
      sorted.add(next);
    }
    return sorted;
  }

  private static List<Integer> others(int[] chains) {
    return Arrays.stream(chains).skip(1).boxed().collect(Collectors.toCollection(ArrayList::new));
  }

  /** Returns choices of a key that contradict one another, as a cycle of writes. */
  private List<Step> loop(int[] chains, OrderChoices choices) {
    List<Integer> left = others(chains);
    while (left.removeIf(
        chain -> left.stream().noneMatch(other -> choices.isChosen(other, chain)))) {
      // Go on until each chain that is left has another one before it.
    }
    List<Integer> path = new ArrayList<>();
    Integer chain = left.get(0);
    while (!path.contains(chain)) {
      path.add(chain);
      Integer to = chain;
      chain = left.stream().filter(from -> choices.isChosen(from, to)).findFirst().orElseThrow();
    }
    path = new ArrayList<>(path.subList(path.indexOf(chain), path.size()));
    List<Step> steps = new ArrayList<>();
    for (int i = path.size() - 1; i >= 0; i--) {
      int from = versions.writer(versions.begin(path.get(i)));
      int to = versions.writer(versions.begin(path.get((i + path.size() - 1) % path.size())));
      int key = versions.key(versions.begin(path.get(i)));
      steps.add(new Step(from, to, Contradiction.Reason.WRITE_WRITE, key, NONE, from, to));
    }
    return steps;
  }
}
