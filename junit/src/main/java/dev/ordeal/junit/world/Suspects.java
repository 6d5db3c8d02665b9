package dev.ordeal.junit.world;

import dev.ordeal.runner.walk.EventKind;
import dev.ordeal.runner.walk.Trigger;
import dev.ordeal.simulator.event.ProgramEvent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Lists the faults that applications most often get wrong, so that a search can try each. */
final class Suspects {

  /**
   * A fault just before one kind of send.
   *
   * @param service the nodes that it may hit
   * @param sends the last such send of each node that has one
   */
  record Suspect(TestFault harm, List<String> service, List<Trigger.AtEvent> sends) {}

  private enum Place {
    /** The victim turns from one service to another. */
    TURN,
    /** The victim sends, and makes no turn. Another of its threads may have written elsewhere. */
    OWN_SEND,
    /** Another service sends to the victim. */
    ANSWER
  }

  private record Case(TestFault harm, Place place) {}

  /** A crash between two systems' writes, a pause longer than a lease, and a lost answer. */
  private static final List<Case> CASES =
      List.of(
          new Case(TestFault.KILL, Place.TURN),
          new Case(TestFault.PAUSE, Place.TURN),
          new Case(TestFault.RESET, Place.ANSWER),
          new Case(TestFault.KILL, Place.OWN_SEND),
          new Case(TestFault.RESET, Place.OWN_SEND),
          new Case(TestFault.PAUSE, Place.OWN_SEND),
          new Case(TestFault.VANISH, Place.OWN_SEND));

  private final Sends routes;
  private final List<Trigger.AtEvent> sends;

  /** Takes the last event of each kind in a run without faults. */
  Suspects(Sends routes, List<Trigger.AtEvent> events) {
    this.routes = routes;
    this.sends =
        events.stream()
            .filter(each -> each.kind().action() == ProgramEvent.Kind.SEND && !each.kind().after())
            .toList();
  }

  /** Returns those that a test allows, in the order in which to try them. */
  List<Suspect> of(List<TestFault> harms, List<List<String>> services) {
    List<Suspect> suspects = new ArrayList<>();
    for (Case each : CASES) {
      if (harms.contains(each.harm())) {
        for (List<String> service : services) {
          at(each.place(), service)
              .values()
              .forEach(alike -> suspects.add(new Suspect(each.harm(), service, alike)));
        }
      }
    }
    return suspects;
  }

  private Map<EventKind, List<Trigger.AtEvent>> at(Place place, List<String> service) {
    return sends.stream()
        .filter(send -> isAt(place, service, send))
        .collect(
            Collectors.groupingBy(Trigger.AtEvent::kind, LinkedHashMap::new, Collectors.toList()));
  }

  private boolean isAt(Place place, List<String> service, Trigger.AtEvent send) {
    boolean isOwn = service.contains(send.node());
    return switch (place) {
      case TURN -> isOwn && Sends.isTurn(send.kind());
      case OWN_SEND -> isOwn && !Sends.isTurn(send.kind());
      case ANSWER -> !isOwn && routes.reaches(send.kind(), service.get(0));
    };
  }
}
