package dev.ordeal.recovery.check;

import dev.ordeal.environments.Containers;
import dev.ordeal.environments.egress.Destination;
import dev.ordeal.environments.egress.Egress;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.recovery.check.MadeUpApplication.Fate;
import dev.ordeal.recovery.check.MadeUpApplication.Step;
import dev.ordeal.recovery.check.MadeUpStack.Trait;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * A shop that survives every fault, except for the one flaw of its trait. For each order, api takes
 * a lock, charges by HTTP, sends a mail to the outside and queues a job, which worker then does.
 */
final class MadeUpShop {
  private static final long SECOND = 1_000_000_000L;
  private static final String UNAVAILABLE = "503 unavailable";
  private static final Destination MAIL =
      new Destination("api", List.of("mail.example.test"), 25, false);

  private final Trait trait;
  private final MadeUpApplication application;
  private final Scheduler clock;
  private final Egress egress;
  private final Map<String, Integer> charges = new HashMap<>();
  private final Deque<String> queue = new ArrayDeque<>();
  private final List<String> taken = new ArrayList<>();
  private final Set<String> shipped = new HashSet<>();
  private final List<Containers.LogEntry> log = new ArrayList<>();
  private long lockedUntilNanos;
  private long refusesUntilNanos;
  private boolean hasKeys;
  private boolean isStuck;
  private boolean owesUnlock;
  private int connections = 5;

  MadeUpShop(Trait trait, MadeUpApplication application, Scheduler clock, Egress egress) {
    this.trait = trait;
    this.application = application;
    this.clock = clock;
    this.egress = egress;
  }

  static List<Step> tests(int run) {
    String path = " /orders/n" + run + "?";
    return List.of(new Step("POST" + path, "201"), new Step("GET" + path, "200 charged once"));
  }

  void started(String service) {
    if (service.equals("api")) {
      owesUnlock = false;
      hasKeys = false;
      isStuck = false;
      refusesUntilNanos = 0;
      connections = 5;
    } else if (service.equals("worker")) {
      if (trait != Trait.LOSES_JOB) {
        queue.addAll(taken);
      }
      taken.clear();
    }
  }

  /** Runs the action, and returns its error. */
  Optional<String> switchOver() {
    if (trait == Trait.ACTION_FAILS) {
      return Optional.of("no such replica");
    }
    if (trait != Trait.ACTION_CHANGES_NOTHING) {
      log.add(new Containers.LogEntry(clock.now(), "promoted"));
    }
    isStuck |= trait == Trait.STAYS_WITH_OLD_PRIMARY;
    return Optional.empty();
  }

  List<Containers.LogEntry> log() {
    return log;
  }

  String serve(String method, String order) {
    if (isStuck || connections == 0 || clock.now() < refusesUntilNanos) {
      return UNAVAILABLE;
    }
    if (!hasKeys) {
      hasKeys = application.call("GET /keys HTTP/1.1") == Fate.ANSWERED;
      isStuck = !hasKeys && trait == Trait.KEEPS_FAILED_KEYS;
      if (!hasKeys) {
        return UNAVAILABLE;
      }
    }
    if (method.equals("POST")) {
      return order(order);
    }
    work();
    if (http("GET /charges") != Fate.ANSWERED) {
      return UNAVAILABLE;
    }
    return !shipped.contains(order)
        ? "404 missing"
        : charges.get(order) == 1 ? "200 charged once" : "200 charged twice";
  }

  private String order(String order) {
    if (clock.now() < lockedUntilNanos && !owesUnlock) {
      return "409 locked";
    }
    Fate locking = application.call("SETNX");
    if (locking != Fate.NEVER_ARRIVED) {
      lockedUntilNanos = trait == Trait.DIES_WITH_LOCK ? Long.MAX_VALUE : clock.now() + 5 * SECOND;
    }
    boolean isDone =
        locking == Fate.ANSWERED
            && inTwoTries(() -> charge(order))
            && mail()
            && application.call("SADD") == Fate.ANSWERED;
    // A process that lives gets rid of its lock in the end.
    owesUnlock = !inTwoTries(() -> application.call("DEL") != Fate.NEVER_ARRIVED);
    if (!owesUnlock) {
      lockedUntilNanos = 0;
    }
    if (isDone) {
      queue.add(order);
      work();
    }
    return isDone ? "201 ordered" : UNAVAILABLE;
  }

  private static boolean inTwoTries(BooleanSupplier attempt) {
    return IntStream.range(0, 2).anyMatch(any -> attempt.getAsBoolean());
  }

  private boolean charge(String order) {
    Fate fate = http("POST /charges");
    if (fate == Fate.ANSWERED || fate == Fate.REPLY_LOST) {
      charges.merge(order, 1, trait == Trait.CHARGES_TWICE ? Integer::sum : Math::max);
    }
    return fate == Fate.ANSWERED;
  }

  private boolean mail() {
    boolean isSent = egress.reaches(MAIL);
    isStuck |= !isSent && trait == Trait.GIVES_UP_ON_OUTSIDE;
    return isSent;
  }

  private Fate http(String request) {
    Fate fate = application.call(request + " HTTP/1.1");
    if (fate == Fate.GOT_503 && trait == Trait.LEAKS_AT_503) {
      connections = Math.max(0, connections - 1);
    } else if (fate == Fate.GOT_503 && trait == Trait.OPENS_BREAKER) {
      refusesUntilNanos = clock.now() + 25 * SECOND;
    } else if (fate == Fate.GOT_429) {
      refusesUntilNanos = trait == Trait.KEEPS_429 ? Long.MAX_VALUE : clock.now() + SECOND;
    }
    return fate;
  }

  /**
   * The worker puts a job back if it cannot finish it. That takes a call, which a dead worker does
   * not make.
   */
  private void work() {
    for (int left = queue.size() + 1;
        left > 0 && !application.isDown("worker") && !queue.isEmpty();
        left--) {
      String order = queue.remove();
      if (application.awaitJob() == Fate.ANSWERED
          && application.call("worker", "HSET") == Fate.ANSWERED) {
        shipped.add(order);
      } else if (application.call("worker", "RPUSH") == Fate.ANSWERED) {
        queue.add(order);
      } else {
        taken.add(order);
      }
    }
  }
}
