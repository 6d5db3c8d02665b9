package dev.ordeal.harness.world.run;

import dev.ordeal.simulator.event.ProgramEvent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * Draws the faults of one run from the moments that earlier runs had. Every second run takes the
 * next of the {@link Suspects}. In the others, a rare kind of event gets the same chance as a
 * frequent one.
 */
final class IncidentDraw {
  private static final int INCIDENTS_MAX = 4;
  private static final long MILLI = 1_000_000;

  /** Fault lengths, from shorter than any time-out to longer than common leases and sessions. */
  private static final List<Long> LENGTHS_MILLIS = List.of(200L, 2_000L, 2_000L, 12_000L, 65_000L);

  private final SplittableRandom random;
  private final int run;
  private final Suspects suspects;
  private final List<Moment> calm;
  private final List<Moment> all;

  /**
   * Prepares to draw.
   *
   * @param run how many runs the search has had
   * @param calm the last moment of each kind in a run without faults
   * @param troubled the last moment of each kind that occurs only after a fault
   */
  IncidentDraw(long seed, int run, Sends sends, List<Moment> calm, List<Moment> troubled) {
    this.run = run;
    this.suspects = new Suspects(sends, only(Moment.AtEvent.class, calm));
    this.random = new SplittableRandom(seed).split();
    this.calm = calm;
    this.all = Stream.concat(calm.stream(), troubled.stream()).toList();
  }

  /** Draws faults for the nodes of these services. */
  List<Incident> of(List<Harm> harms, List<List<String>> services) {
    List<Incident> incidents = new ArrayList<>();
    List<Suspects.Suspect> listed = run % 2 == 1 ? suspects.of(harms, services) : List.of();
    if (!listed.isEmpty()) {
      incidents.add(of(listed.get((run / 2) % listed.size())));
    }
    // At its first try a suspect is alone, since other faults may keep it from landing.
    int count = run / 2 < listed.size() ? 1 : 1 + random.nextInt(INCIDENTS_MAX);
    while (incidents.size() < count) {
      List<String> service = any(services);
      Moment moment = moment(incidents.isEmpty() || random.nextBoolean() ? calm : all, service);
      Harm harm = harm(harms, moment);
      incidents.add(new Incident(moment, harm, victims(moment, service), length(harm)));
    }
    return incidents;
  }

  private Incident of(Suspects.Suspect suspect) {
    Moment.AtEvent moment = anyUpTo(any(suspect.sends()));
    List<String> service = suspect.service();
    Harm harm = suspect.harm();
    return new Incident(
        moment,
        harm,
        service.contains(moment.node()) ? List.of(moment.node()) : service,
        harm == Harm.PAUSE ? Collections.max(LENGTHS_MILLIS) * MILLI : length(harm));
  }

  private long length(Harm harm) {
    return harm == Harm.RESET ? 0 : any(LENGTHS_MILLIS) * MILLI;
  }

  private Moment.AtEvent anyUpTo(Moment.AtEvent last) {
    return new Moment.AtEvent(last.node(), last.kind(), 1 + random.nextInt(last.count()));
  }

  /**
   * Half of all faults land at a send, because writes to other systems and their answers are sends.
   */
  private Moment moment(List<Moment> last, List<String> service) {
    List<Moment.AtEvent> events = only(Moment.AtEvent.class, last);
    List<Moment.AtEvent> sends = events.stream().filter(IncidentDraw::isSend).toList();
    List<Moment.AtEvent> choice =
        switch (random.nextInt(6)) {
          case 0, 1 -> at(service, sends);
          case 2 -> sends;
          case 3, 4 -> at(service, events);
          default -> List.of();
        };
    if (choice.isEmpty()) {
      long length = only(Moment.AtTime.class, calm).stream().mapToLong(Moment.AtTime::nanos).sum();
      return new Moment.AtTime(random.nextLong(length / MILLI + 1) * MILLI);
    }
    return anyUpTo(any(choice));
  }

  /** Prefers a kill or a reset at a send, since these lose the answer or the next write. */
  private Harm harm(List<Harm> harms, Moment moment) {
    List<Harm> losing =
        harms.stream().filter(each -> each == Harm.RESET || each == Harm.KILL).toList();
    boolean atSend = moment instanceof Moment.AtEvent event && isSend(event);
    return any(atSend && !losing.isEmpty() && random.nextBoolean() ? losing : harms);
  }

  private static boolean isSend(Moment.AtEvent event) {
    return event.kind().action() == ProgramEvent.Kind.SEND;
  }

  private List<String> victims(Moment moment, List<String> service) {
    if (random.nextInt(4) == 0) {
      return service;
    }
    return List.of(
        moment instanceof Moment.AtEvent event && service.contains(event.node())
            ? event.node()
            : any(service));
  }

  private static List<Moment.AtEvent> at(List<String> nodes, List<Moment.AtEvent> events) {
    return events.stream().filter(event -> nodes.contains(event.node())).toList();
  }

  private static <T> List<T> only(Class<T> type, List<Moment> moments) {
    return moments.stream().filter(type::isInstance).map(type::cast).toList();
  }

  private <T> T any(List<T> some) {
    return some.get(random.nextInt(some.size()));
  }
}
