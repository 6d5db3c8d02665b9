package dev.ordeal.junit.world;

import dev.ordeal.runner.walk.Trigger;
import dev.ordeal.runner.walk.WalkStep.Scheduled;
import dev.ordeal.simulator.event.ProgramEvent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Draws the faults of one run from the moments that earlier runs had. Every second run takes the
 * next of the {@link Suspects}. In the others, a rare kind of event gets the same chance as a
 * frequent one.
 */
final class IncidentDraw {
  private static final int INCIDENTS_MAX = 4;
  private static final long MILLI = 1_000_000;

  /** From this run on, a search that has found nothing draws many faults of few kinds. */
  private static final int FIRST_SWARM_RUN = 24;

  private static final int SWARM_KINDS_MAX = 3;
  private static final int SWARM_INCIDENTS_MAX = 12;

  /** Fault lengths, from shorter than any time-out to longer than common leases and sessions. */
  private static final List<Long> LENGTHS_MILLIS = List.of(200L, 2_000L, 2_000L, 12_000L, 65_000L);

  private final SplittableRandom random;
  private final int run;
  private final Suspects suspects;
  private final List<Trigger> calm;
  private final List<Trigger> all;

  /**
   * Prepares to draw.
   *
   * @param run how many runs the search has had
   * @param calm the last moment of each kind in a run without faults
   * @param troubled the last moment of each kind that occurs only after a fault
   */
  IncidentDraw(long seed, int run, Sends sends, List<Trigger> calm, List<Trigger> troubled) {
    this.run = run;
    this.suspects = new Suspects(sends, only(Trigger.AtEvent.class, calm));
    this.random = new SplittableRandom(seed).split();
    this.calm = calm;
    this.all = Stream.concat(calm.stream(), troubled.stream()).toList();
  }

  /** Draws faults for the nodes of these services. */
  List<Scheduled> of(List<TestFault> harms, List<List<String>> services) {
    List<Scheduled> incidents = new ArrayList<>();
    List<Suspects.Suspect> listed = run % 2 == 1 ? suspects.of(harms, services) : List.of();
    if (!listed.isEmpty()) {
      incidents.add(of(listed.get((run / 2) % listed.size())));
    }
    // At its first try a suspect is alone, since other faults may keep it from landing.
    if (run / 2 < listed.size()) {
      return incidents;
    }
    boolean swarms = run >= FIRST_SWARM_RUN;
    int count = 1 + random.nextInt(swarms ? SWARM_INCIDENTS_MAX : INCIDENTS_MAX);
    List<TestFault> kinds = swarms ? few(harms) : harms;
    while (incidents.size() < count) {
      List<String> service = any(services);
      incidents.add(one(kinds, service, incidents.isEmpty() || random.nextBoolean() ? calm : all));
    }
    return incidents;
  }

  /** Picks a few kinds of faults (swarm testing), because one kind can hide another's damage. */
  private List<TestFault> few(List<TestFault> harms) {
    return Stream.generate(() -> any(harms)).limit(SWARM_KINDS_MAX).toList();
  }

  /** Draws a fault to add to those of an earlier run. */
  Scheduled oneMore(List<TestFault> harms, List<List<String>> services) {
    return one(harms, any(services), all);
  }

  private Scheduled one(List<TestFault> harms, List<String> service, List<Trigger> moments) {
    Trigger moment = moment(moments, service);
    TestFault harm = harm(harms, moment);
    return harm.at(moment, victims(moment, service), length(harm), random);
  }

  /** Draws a fault for a first start, where each of the moments has the same chance. */
  Scheduled atFirstStart(Function<String, List<TestFault>> harms) {
    List<Trigger.AtEvent> kinds = only(Trigger.AtEvent.class, calm);
    Trigger.AtEvent moment =
        anyUpTo(
            any(
                kinds.stream()
                    .flatMap(kind -> Collections.nCopies(kind.count(), kind).stream())
                    .toList()));
    TestFault harm = harm(harms.apply(moment.node()), moment);
    return harm.at(moment, List.of(moment.node()), length(harm), random);
  }

  private Scheduled of(Suspects.Suspect suspect) {
    Trigger.AtEvent moment = anyUpTo(any(suspect.sends()));
    List<String> service = suspect.service();
    TestFault harm = suspect.harm();
    return harm.at(
        moment,
        service.contains(moment.node()) ? List.of(moment.node()) : service,
        harm.equals(TestFault.PAUSE)
            ? OptionalLong.of(Collections.max(LENGTHS_MILLIS) * MILLI)
            : length(harm),
        random);
  }

  private OptionalLong length(TestFault harm) {
    return harm.equals(TestFault.RESET)
        ? OptionalLong.empty()
        : OptionalLong.of(any(LENGTHS_MILLIS) * MILLI);
  }

  private Trigger.AtEvent anyUpTo(Trigger.AtEvent last) {
    return new Trigger.AtEvent(last.node(), last.kind(), 1 + random.nextInt(last.count()));
  }

  /**
   * Half of all faults land at a send, because writes to other systems and their answers are sends.
   */
  private Trigger moment(List<Trigger> last, List<String> service) {
    List<Trigger.AtEvent> events = only(Trigger.AtEvent.class, last);
    List<Trigger.AtEvent> sends = events.stream().filter(IncidentDraw::isSend).toList();
    List<Trigger.AtEvent> choice =
        switch (random.nextInt(6)) {
          case 0, 1 -> at(service, sends);
          case 2 -> sends;
          case 3, 4 -> at(service, events);
          default -> List.of();
        };
    if (choice.isEmpty()) {
      long length =
          only(Trigger.AtTime.class, calm).stream().mapToLong(Trigger.AtTime::nanos).sum();
      return new Trigger.AtTime(random.nextLong(length / MILLI + 1) * MILLI);
    }
    return anyUpTo(any(choice));
  }

  /** Prefers a kill or a reset at a send, since these lose the answer or the next write. */
  private TestFault harm(List<TestFault> harms, Trigger moment) {
    List<TestFault> losing =
        harms.stream().filter(List.of(TestFault.RESET, TestFault.KILL)::contains).toList();
    boolean atSend = moment instanceof Trigger.AtEvent event && isSend(event);
    return any(atSend && !losing.isEmpty() && random.nextBoolean() ? losing : harms);
  }

  private static boolean isSend(Trigger.AtEvent event) {
    return event.kind().action() == ProgramEvent.Kind.SEND;
  }

  private List<String> victims(Trigger moment, List<String> service) {
    if (random.nextInt(4) == 0) {
      return service;
    }
    return List.of(
        moment instanceof Trigger.AtEvent event && service.contains(event.node())
            ? event.node()
            : any(service));
  }

  private static List<Trigger.AtEvent> at(List<String> nodes, List<Trigger.AtEvent> events) {
    return events.stream().filter(event -> nodes.contains(event.node())).toList();
  }

  private static <T> List<T> only(Class<T> type, List<Trigger> moments) {
    return moments.stream().filter(type::isInstance).map(type::cast).toList();
  }

  private <T> T any(List<T> some) {
    return some.get(random.nextInt(some.size()));
  }
}
