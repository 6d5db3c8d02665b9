package dev.ordeal.node.exhaustive;

import dev.ordeal.node.exhaustive.NodeState.Transition;
import dev.ordeal.node.invariant.InvariantChecker;
import dev.ordeal.node.invariant.NodeObserver;
import dev.ordeal.node.invariant.Violation;
import dev.ordeal.node.paxos.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Visits every state of a small cluster, those that need the fewest events first, and checks the
 * invariants of the protocol in each.
 *
 * <p>A message that was sent can arrive at any later time, any number of times, or never. Only a
 * Prepare arrives at most once. So a state consists of the states of the nodes, which include all
 * that they have ever written and answered, and of the messages. The invariants only depend on
 * these, so one way to each state is enough to check it.
 */
final class ExhaustiveSearch {

  /**
   * What was found.
   *
   * @param states the number of states of the cluster
   * @param nodeStates the number of states of single nodes
   * @param depth the number of events to the last state
   * @param violation the first broken invariant, which ends the search
   * @param events the events that lead to it
   */
  record Result(
      int states, int nodeStates, int depth, Optional<Violation> violation, List<String> events) {}

  /** How much of the limits of the instance has been used. */
  private record Used(int candidates, int writes, int heartbeats, int restarts, int shrinks) {
    Used candidate() {
      return new Used(candidates + 1, writes, heartbeats, restarts, shrinks);
    }

    Used write() {
      return new Used(candidates, writes + 1, heartbeats, restarts, shrinks);
    }

    Used heartbeat() {
      return new Used(candidates, writes, heartbeats + 1, restarts, shrinks);
    }

    Used restart() {
      return new Used(candidates, writes, heartbeats, restarts + 1, shrinks);
    }

    Used shrink() {
      return new Used(candidates, writes, heartbeats, restarts, shrinks + 1);
    }
  }

  /** The messages are bits at their numbers. */
  private record State(List<NodeState> nodes, BitSet messages, Used used) {}

  /** A state, and the way on which it was reached first. */
  private record Visit(State state, Visit before, List<Transition> taken, int depth) {}

  private final Instance instance;
  private final NodeStates nodeStates;
  private final Set<State> seen = new HashSet<>();
  private final Deque<Visit> open = new ArrayDeque<>();

  private ExhaustiveSearch(Instance instance) {
    this.instance = instance;
    this.nodeStates = new NodeStates(instance);
  }

  static Result of(Instance instance) {
    return of(instance, Integer.MAX_VALUE);
  }

  /** Stops when it has checked this many states. */
  static Result of(Instance instance, int mostStates) {
    return new ExhaustiveSearch(instance).run(mostStates);
  }

  private Result run(int mostStates) {
    open.add(started());
    int depth = 0;
    for (int checked = 0; checked < mostStates && !open.isEmpty(); checked++) {
      Visit visit = open.remove();
      depth = visit.depth();
      List<Violation> violations = check(visit);
      if (!violations.isEmpty()) {
        return result(depth, Optional.of(violations.get(0)), events(visit));
      }
      expand(visit);
    }
    return result(depth, Optional.empty(), List.of());
  }

  private Result result(int depth, Optional<Violation> violation, List<String> events) {
    return new Result(seen.size(), nodeStates.size(), depth, violation, events);
  }

  /** Starts all nodes, and delivers their messages until each knows that the others are new. */
  private Visit started() {
    List<NodeState> nodes = new ArrayList<>();
    List<Transition> taken = new ArrayList<>();
    Deque<Event.Delivery> arriving = new ArrayDeque<>();
    for (String member : Instance.MEMBERS) {
      Transition start = nodeStates.beforeStart(member).after(new Event.Start());
      nodes.add(start.next());
      taken.add(start);
      arriving.addAll(start.sent());
    }
    while (!arriving.isEmpty()) {
      Event.Delivery message = arriving.remove();
      int to = Instance.MEMBERS.indexOf(message.to());
      Transition delivery = nodes.get(to).after(message);
      nodes.set(to, delivery.next());
      taken.add(delivery);
      arriving.addAll(delivery.sent());
    }
    State state = new State(List.copyOf(nodes), new BitSet(), new Used(0, 0, 0, 0, 0));
    seen.add(state);
    return new Visit(state, null, taken, 0);
  }

  private static List<Violation> check(Visit visit) {
    InvariantChecker checker = new InvariantChecker(Instance.MEMBERS.size());
    repeat(visit, checker);
    return checker.take();
  }

  /** Shows the checker everything that has happened, from the start of the nodes on. */
  private static void repeat(Visit visit, InvariantChecker checker) {
    if (visit.before() != null) {
      repeat(visit.before(), checker);
    }
    for (Transition each : visit.taken()) {
      NodeObserver observer = checker.observer(each.node());
      each.observed().forEach(event -> event.accept(observer));
    }
  }

  /** The events since the nodes were started. */
  private static List<String> events(Visit visit) {
    List<String> events = new ArrayList<>();
    for (Visit each = visit; each.before() != null; each = each.before()) {
      events.addAll(0, each.taken().stream().map(Transition::toString).toList());
    }
    return events;
  }

  private void expand(Visit visit) {
    State state = visit.state();
    Used used = state.used();
    state.messages().stream()
        .mapToObj(nodeStates::message)
        .forEach(each -> happen(visit, Instance.MEMBERS.indexOf(each.to()), each, used));
    for (int node = 0; node < Instance.MEMBERS.size(); node++) {
      if (state.nodes().get(node).isLeading() && used.heartbeats() < instance.heartbeats()) {
        happen(visit, node, new Event.Heartbeat(), used.heartbeat());
      }
      if (state.nodes().get(node).isLeading() && used.shrinks() < instance.shrinks()) {
        happen(visit, node, new Event.Shrink(), used.shrink());
      }
      if (used.restarts() < instance.restarts()) {
        Event restart = new Event.Restart(Optional.empty());
        visit(visit, List.of(state.nodes().get(node).after(restart)), used.restart());
      }
    }
    if (used.candidates() < instance.candidates().size()) {
      String candidate = instance.candidates().get(used.candidates());
      campaign(visit, Instance.MEMBERS.indexOf(candidate), used.candidate());
    }
  }

  /** An event happens to a node, which may be killed before its records are durable. */
  private void happen(Visit visit, int node, Event event, Used used) {
    NodeState before = visit.state().nodes().get(node);
    Transition taken = before.after(event);
    if (!before.isLeading() && taken.next().isLeading() && used.writes() < instance.writes()) {
      Used written = used.write();
      Transition write = taken.next().after(new Event.Write(written.writes()));
      visit(visit, List.of(taken, write), written);
    } else {
      visit(visit, List.of(taken), used);
    }
    if (used.restarts() < instance.restarts()) {
      Event restart = new Event.Restart(Optional.of(event));
      visit(visit, List.of(before.after(restart)), used.restart());
    }
  }

  /** A node asks one of its peers for its vote, and prepares a ballot if it gets it. */
  private void campaign(Visit visit, int node, Used used) {
    Transition timeout = visit.state().nodes().get(node).after(new Event.Timeout());
    for (Event.Delivery message : timeout.sent()) {
      if (message.message().kind() == Message.Kind.PRE_VOTE) {
        int peer = Instance.MEMBERS.indexOf(message.to());
        Transition asked = visit.state().nodes().get(peer).after(message);
        Transition told = timeout.next().after(asked.sent().get(0));
        visit(visit, List.of(timeout, asked, told), used);
      } else {
        visit(visit, List.of(timeout), used);
      }
    }
  }

  private void visit(Visit before, List<Transition> taken, Used used) {
    List<NodeState> nodes = new ArrayList<>(before.state().nodes());
    BitSet messages = (BitSet) before.state().messages().clone();
    for (Transition each : taken) {
      nodes.set(Instance.MEMBERS.indexOf(each.node()), each.next());
      if (each.event() instanceof Event.Delivery delivery
          && delivery.message().kind() == Message.Kind.PREPARE) {
        messages.clear(delivery.number());
      }
      for (Event.Delivery message : each.sent()) {
        if (instance.explores(message.message().kind())) {
          messages.set(message.number());
        }
      }
    }
    State state = new State(List.copyOf(nodes), messages, used);
    if (seen.add(state)) {
      open.add(new Visit(state, before, taken, before.depth() + 1));
    }
  }
}
