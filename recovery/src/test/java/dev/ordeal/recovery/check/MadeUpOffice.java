package dev.ordeal.recovery.check;

import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.recovery.check.MadeUpApplication.Fate;
import dev.ordeal.recovery.check.MadeUpApplication.Step;
import dev.ordeal.recovery.check.MadeUpStack.Trait;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A ticket office that is sound, except for the one flaw of its trait. A user buys the last ticket
 * of an event and is charged. Then db pushes the purchase to api, and a worker sends a mail.
 */
final class MadeUpOffice {
  private static final long SECOND = 1_000_000_000L;
  private static final String UNAVAILABLE = "503 {}";

  private static final class User {
    boolean hasTicket;
    boolean isTicketVisible;
    int charges;
    int mails;
  }

  private final Trait trait;
  private final MadeUpApplication application;
  private final Scheduler clock;
  private final Map<String, Integer> tickets = new HashMap<>();
  private final Map<String, User> users = new HashMap<>();
  private final Deque<User> jobs = new ArrayDeque<>();
  private long workerLeftNanos;
  private int workerStarts;

  /** The start of the worker that has the lock. */
  private OptionalInt lock = OptionalInt.empty();

  private boolean isRetryDue;
  private boolean hasTwoLeaders;
  private boolean hasRates;
  private boolean hasStoredError;

  MadeUpOffice(Trait trait, MadeUpApplication application, Scheduler clock) {
    this.trait = trait;
    this.application = application;
    this.clock = clock;
  }

  static List<Step> tests(int run) {
    return List.of(
        new Step("PUT /events/e" + run, "201"),
        new Step("PUT /users/u" + run, "201"),
        new Step("POST /users/u%s/buy/e%<s".formatted(run), "201"),
        new Step("GET /users/u" + run, shown(1, 1, 1)));
  }

  private static String shown(int tickets, int charges, int mails) {
    return "200 {\"tickets\":%s,\"charges\":%s,\"mails\":%s,\"mail\":\"%s\"}"
        .formatted(tickets, charges, mails, mails > 0 ? "sent" : "pending");
  }

  /** Returns whether its tests count the users, and find one that they have not created. */
  boolean hasStrangers() {
    return trait.hasTestsThatCount()
        && users.keySet().stream().anyMatch(name -> !name.matches("u\\d{1,5}"));
  }

  void workerLeft(boolean hasEnded) {
    workerLeftNanos = clock.now();
    workerStarts += hasEnded ? 1 : 0;
    hasTwoLeaders &= !hasEnded;
  }

  void workerReturned() {
    clock.schedule(clock.now(), this::work);
  }

  /** Hears that one of its two workers is paused, so that the other takes the lease. */
  void onePaused() {
    hasTwoLeaders |= trait == Trait.HAS_TWO_LEADERS;
  }

  void serve(String line, Consumer<String> then) {
    String[] path = line.split("/", -1);
    if (!hasRates) {
      boolean isAnswered = application.call("GET /rates HTTP/1.1") == Fate.ANSWERED;
      hasStoredError = !isAnswered && trait == Trait.STORES_FAILED_RATES;
      hasRates = isAnswered || hasStoredError;
    }
    if (!hasRates || hasStoredError) {
      then.accept(UNAVAILABLE);
    } else if (line.startsWith("PUT")) {
      then.accept(create(path[1], path[2]));
    } else if (!users.containsKey(path[2])) {
      then.accept("404 {}");
    } else if (line.startsWith("GET")) {
      User user = users.get(path[2]);
      then.accept(shown(user.isTicketVisible ? 1 : 0, user.charges, user.mails));
    } else if (application.call("SELECT * FROM events") != Fate.ANSWERED) {
      then.accept(UNAVAILABLE);
    } else {
      int left = tickets.getOrDefault(path[4], 0);
      application.afterReply(() -> {
        String answer = buy(users.get(path[2]), path[4], left);
        application.afterReply(() -> then.accept(answer));
      });
    }
  }

  private String create(String kind, String name) {
    if (kind.equals("events")) {
      tickets.putIfAbsent(name, 1);
    } else {
      users.putIfAbsent(name, new User());
    }
    return "201 {}";
  }

  private String buy(User user, String event, int ticketsWhenRead) {
    boolean trustsRead = trait.isAnyOf(Trait.OVERSELLS, Trait.OVERSELLS_TO_TESTS_THAT_COUNT);
    if (user.hasTicket) {
      return "201 {}";
    } else if ((trustsRead ? ticketsWhenRead : tickets.getOrDefault(event, 0)) <= 0) {
      return "409 {}";
    }
    user.charges = trait == Trait.CHARGES_AT_EACH_TRY ? user.charges + 1 : 1;
    if (application.call("UPDATE events") != Fate.ANSWERED) {
      return UNAVAILABLE;
    }
    tickets.merge(event, -1, Integer::sum);
    user.hasTicket = true;
    push(user);
    enqueue(user);
    return "201 {}";
  }

  private void push(User user) {
    Runnable show = () -> user.isTicketVisible = true;
    Fate fate = application.push("api", show);
    boolean isMissed =
        (fate == Fate.REPLY_LOST && trait == Trait.MISSES_AN_UPDATE)
            || (fate == Fate.HELD && trait == Trait.READS_FROM_STANDBY);
    if (!isMissed) {
      show.run();
    }
  }

  private void enqueue(User user) {
    boolean isLongDown =
        application.isDown("worker") && clock.now() - workerLeftNanos > 20 * SECOND;
    if (isLongDown && trait == Trait.REDELIVERS_LATE) {
      clock.schedule(workerLeftNanos + 100 * SECOND, () -> user.mails++);
    } else if (!isLongDown || trait != Trait.LOSES_EVENTS) {
      jobs.add(user);
      work();
    }
  }

  private void work() {
    while (!jobs.isEmpty() && !isRetryDue && !application.isDown("worker")) {
      if (!doJob()) {
        isRetryDue = true;
        long pauseNanos = trait == Trait.RETRIES_AT_ONCE ? SECOND / 50 : SECOND;
        clock.schedule(
            clock.now() + pauseNanos,
            () -> {
              isRetryDue = false;
              work();
            });
      }
    }
  }

  /** The lock of an earlier worker has expired by the time that the next has started. */
  private boolean doJob() {
    if (trait == Trait.WORKER_KEEPS_LOCK
        && lock.stream().anyMatch(owner -> owner != workerStarts)) {
      jobs.clear();
      return true;
    }
    Fate locking = application.call("worker", "SETNX");
    lock = locking == Fate.NEVER_ARRIVED ? lock : OptionalInt.of(workerStarts);
    if (locking != Fate.ANSWERED) {
      return false;
    }
    boolean isSent =
        IntStream.range(0, 2)
            .anyMatch(any -> application.call("worker", "POST /mails HTTP/1.1") == Fate.ANSWERED);
    if (isSent) {
      jobs.element().mails = hasTwoLeaders ? 2 : 1;
    } else if (trait != Trait.DROPS_JOB_AFTER_RETRY
        || application.call("worker", "XACK") != Fate.ANSWERED) {
      return false;
    }
    jobs.remove();
    lock = OptionalInt.empty();
    return true;
  }
}
