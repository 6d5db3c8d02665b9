package dev.ordeal.junit.world;

import dev.ordeal.environments.simulated.jvm.TestBed;
import dev.ordeal.runner.walk.EventKind;
import dev.ordeal.runner.walk.Trigger;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.simulator.event.ProgramEvent;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Tells sends apart by the service that they go to, as in {@code main to db}. A thread whose last
 * send went to another service makes a turn: {@code main to kafka after db}.
 */
final class Sends {
  private static final String TO = " to ";
  private static final String AFTER = " after ";

  private static final String STARTING = " while starting";

  private record Sender(String node, String thread) {}

  private final UnaryOperator<String> serviceOfNode;
  private final Map<Sender, String> lastServices = new HashMap<>();

  Sends(UnaryOperator<String> serviceOfNode) {
    this.serviceOfNode = serviceOfNode;
  }

  /** Returns a send with its route in the subject, and any other event as it is. */
  ProgramEvent routed(ProgramEvent event) {
    if (event.peer().isEmpty()) {
      return event;
    }
    String service = serviceOfNode.apply(event.peer().get());
    Sender sender = new Sender(event.host(), event.subject());
    String last = lastServices.getOrDefault(sender, service);
    if (event.after()) {
      lastServices.put(sender, service);
    }
    String route = TO + service + (last.equals(service) ? "" : AFTER + last);
    return new ProgramEvent(
        event.host(), event.after(), event.kind(), event.subject() + route, event.peer());
  }

  /** Returns the kind of an event that {@link #routed} has returned. */
  static Optional<EventKind> kind(ProgramEvent event) {
    String subject = event.subject();
    String route = event.peer().isEmpty() ? "" : subject.substring(subject.lastIndexOf(TO));
    return EventKind.of(event)
        .map(kind -> new EventKind(kind.after(), kind.action(), kind.pattern() + route));
  }

  static boolean isTurn(EventKind send) {
    return send.pattern().contains(AFTER);
  }

  /** Returns whether sends of this kind go to the service of a node. */
  boolean reaches(EventKind send, String node) {
    return (send.pattern() + " ").contains(TO + serviceOfNode.apply(node) + " ");
  }

  /** Returns a routed send as one of its node's first start, if it goes to another service. */
  Optional<ProgramEvent> ofFirstStart(ProgramEvent event) {
    return event
        .peer()
        .filter(peer ->
            !peer.equals(TestBed.HOST)
                && !serviceOfNode.apply(peer).equals(serviceOfNode.apply(event.host())))
        .map(peer ->
            new ProgramEvent(
                event.host(),
                event.after(),
                event.kind(),
                event.subject() + STARTING,
                event.peer()));
  }

  static boolean isOfFirstStart(Trigger trigger) {
    return trigger instanceof Trigger.AtEvent at
        && at.kind().action() == ProgramEvent.Kind.SEND
        && at.kind().pattern().endsWith(STARTING);
  }

  static boolean isOfFirstStart(WalkStep.Scheduled line) {
    return line.trigger().filter(Sends::isOfFirstStart).isPresent();
  }
}
