package dev.ordeal.harness.drive.commands;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ordeal.harness.drive.commands.MadeUpStack.Trait;
import dev.ordeal.harness.environment.CallTaps;
import dev.ordeal.harness.environment.RequestSender;
import dev.ordeal.harness.walk.WalkStep;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.report.search.CallFault;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * One copy of a {@link MadeUpStack}: its data, its answers, and its calls as taps would see them.
 */
final class MadeUpApplication implements CallTaps, RequestSender {
  private static final long SECOND = 1_000_000_000L;
  private static final long SERVING_NANOS = SECOND / 4;
  private static final int POOL = 40;

  private record To(String service, int port, boolean isFirst) implements CallTaps.Handle {
    @Override
    public void detachClient() {}

    @Override
    public void end() {}
  }

  private enum Fate {
    ANSWERED,
    NEVER_ARRIVED,
    REPLY_LOST
  }

  private final MadeUpStack stack;
  private final Scheduler clock;
  private final SplittableRandom random;
  private final Set<String> down = new HashSet<>();
  private final Map<String, Long> storedAtNanos = new HashMap<>();
  private final List<String> items = new ArrayList<>();
  private Listener listener = (call, caller, beginning) -> Decision.PASS;
  private boolean isTapped;
  private boolean hearsCalls;
  private long readyNanos;
  private long busyUntilNanos;
  private long backlogUntilNanos;
  private int leaked;
  private int starts;
  private int runs;
  private boolean isStuck;
  private boolean isRelapsing;
  private boolean isLocked;
  private boolean hasLeftovers;
  private boolean hasRetried;
  private boolean hasPassed;

  MadeUpApplication(MadeUpStack stack, Scheduler clock, long seed, boolean hasKeptData) {
    this.stack = stack;
    this.clock = clock;
    random = new SplittableRandom(seed);
    // The first start of such a stack imports its schema.
    readyNanos =
        clock.now() + stack.start().toNanos() * (stack.isSlowToStart() && !hasKeptData ? 4 : 1);
    hasLeftovers = hasKeptData && stack.is(Trait.DATA_NAMES_ITS_COPY);
  }

  boolean isDown(String service) {
    return down.contains(service);
  }

  void lock() {
    isLocked = true;
  }

  /** Takes a service out. Without a way, it stops gracefully. */
  void takeOut(String service, Optional<WalkStep.Way> way) {
    down.add(service);
    boolean isKill = way.equals(Optional.of(WalkStep.Way.KILL));
    if (service.equals("api") && !way.equals(Optional.of(WalkStep.Way.PAUSE))) {
      isStuck = false;
      isRelapsing = false;
      leaked = 0;
      starts++;
    } else if (service.equals("db")) {
      isStuck |= stack.is(Trait.STUCK_AFTER_KILL) && isKill;
      isStuck |=
          stack.is(Trait.STUCK_AFTER_FAILOVER) && way.equals(Optional.of(WalkStep.Way.VANISH));
      isRelapsing |= stack.is(Trait.KEEPS_RELAPSING) && isKill;
      if (isKill && stack.is(Trait.LOSES_ITEMS)) {
        items.remove(items.size() - 1);
      } else if (isKill && stack.is(Trait.DOUBLES_ITEMS)) {
        items.add(items.get(items.size() - 1));
      }
    }
  }

  void bringBack(String service) {
    if (down.remove(service) && !service.equals("cache")) {
      readyNanos =
          clock.now() + (service.equals("api") ? stack.start() : stack.backOff()).toNanos();
    }
  }

  private boolean serves() {
    return !isDown("api")
        && !isDown("db")
        && clock.now() >= readyNanos
        && !isStuck
        && leaked < POOL;
  }

  /** Runs the tests, and returns their error. */
  Optional<String> runTests() {
    Optional<String> error =
        hasLeftovers ? Optional.of("the user of the tests exists") : tryRequests();
    hasLeftovers |= stack.is(Trait.TESTS_LEAVE_DATA) && hasPassed && error.isPresent();
    hasPassed |= error.isEmpty();
    return error.or(
        () ->
            Optional.of("a flaky assertion")
                .filter(
                    any ->
                        stack.is(Trait.FLAKY_TESTS)
                            && random.nextInt(10 + (int) (stack.seed() % 20)) == 0));
  }

  private Optional<String> tryRequests() {
    runs++;
    hasRetried = false;
    for (String kind : List.of("likes", "views", "orders").subList(3 - stack.kinds(), 3)) {
      String path = "/%s/n%s?login=%s".formatted(kind, runs, starts);
      for (String method : List.of("PUT", "GET")) {
        int status = request(method + " " + path);
        if (status >= 300) {
          return Optional.of(
              "%s /%s got %s".formatted(method, kind, status == 409 ? "locked" : status));
        }
      }
    }
    boolean isAmiss =
        isDown("cache")
            || hasRetried
            || clock.now() < backlogUntilNanos - 20 * SECOND
            || (isRelapsing && runs % 3 == 0);
    return Optional.of("the page took too long").filter(any -> isAmiss);
  }

  /** Sends a request from outside of the stack, and returns its status. */
  private int request(String line) {
    byte[] bytes = (line + " HTTP/1.1\r\n\r\n").getBytes(ISO_8859_1);
    if (!isTapped) {
      return Integer.parseInt(serve(line).substring(0, 3));
    }
    Observer observer = listener.heard(new To("api", 80, true), Optional.empty(), bytes).observer();
    observer.sent(bytes);
    String answer = serve(line);
    observer.answered(http(answer));
    return Integer.parseInt(answer.substring(0, 3));
  }

  private static byte[] http(String answer) {
    return ("HTTP/1.1 "
            + answer.substring(0, 3)
            + " \r\nContent-Length: "
            + (answer.length() - 4)
            + "\r\n\r\n"
            + answer.substring(4))
        .getBytes(ISO_8859_1);
  }

  private String serve(String line) {
    int query = line.indexOf('?');
    String path = line.substring(4, query);
    if (!serves()) {
      return "503 unavailable";
    } else if (path.startsWith("/items/")) {
      items.add(path.substring("/items/".length()));
      return "201 stored";
    } else if (stack.is(Trait.ENDS_LOGINS) && !line.endsWith("=" + starts)) {
      return "401 sign in";
    } else if (line.startsWith("PUT")) {
      return isLocked ? "409 locked" : store(path);
    } else if (call("GET") != Fate.ANSWERED) {
      return "503 unavailable";
    }
    return storedAtNanos.getOrDefault(path, Long.MAX_VALUE) <= clock.now()
        ? "200 record " + path
        : "404 missing";
  }

  private String store(String path) {
    Fate fate = call("SET");
    if (fate != Fate.NEVER_ARRIVED || stack.is(Trait.SLOW_RETRY)) {
      storedAtNanos.putIfAbsent(path, clock.now());
    }
    if (fate == Fate.ANSWERED) {
      return "201 stored";
    }
    isStuck |= stack.is(Trait.STUCK_AFTER_CALL);
    isLocked |= stack.is(Trait.LOCKED_BY_CALL);
    hasRetried = stack.is(Trait.SLOW_RETRY);
    if (stack.is(Trait.LATE_WRITES)
        || (stack.is(Trait.LOSES_WRITE) && !path.startsWith("/orders"))) {
      storedAtNanos.putIfAbsent(path, clock.now() + 6 * SECOND);
    }
    return stack.trait().isAnyOf(Trait.SLOW_RETRY, Trait.LATE_WRITES, Trait.LOSES_WRITE)
        ? "201 stored"
        : "503 unavailable";
  }

  private Fate call(String verb) {
    if (!isTapped || !hearsCalls) {
      return Fate.ANSWERED;
    }
    Decision decision =
        listener.heard(
            new To("db", 6379, stack.is(Trait.LEAKS_SLOWLY)),
            Optional.of("api"),
            verb.getBytes(ISO_8859_1));
    boolean isDropped = decision.action().equals(Action.of(CallFault.DROP_CALL));
    if (!isDropped) {
      decision.observer().answered(new byte[0]);
    }
    if (decision.action().equals(Action.PASS)) {
      return Fate.ANSWERED;
    }
    decision.observer().closed(/* byCaller= */ true);
    leaked += stack.is(Trait.LEAKS_SLOWLY) ? 1 : 0;
    return isDropped ? Fate.NEVER_ARRIVED : Fate.REPLY_LOST;
  }

  /** Hands in an item, as a request that the taps see, and returns whether it was accepted. */
  boolean write(String id) {
    return request("PUT /items/" + id + "?") < 300;
  }

  String list() {
    return String.join("\n", items);
  }

  /** Serves one repeated request after the other. Without the taps, these are steady traffic. */
  @Override
  public Optional<Sent> send(String service, int port, byte[] request, Observer observer) {
    String text = new String(request, ISO_8859_1);
    String line = text.substring(0, text.indexOf(" HTTP"));
    // The tests of the leaking stack use tokens that are valid only once.
    boolean isRefused = stack.is(Trait.LEAKS_SLOWLY) || (!isTapped && !stack.takesTraffic());
    if (stack.is(Trait.BACKLOG) && !isTapped && line.startsWith("PUT")) {
      backlogUntilNanos =
          Math.max(backlogUntilNanos, clock.now()) + (stack.seed() % 2 == 0 ? 5 : 3) * SECOND;
    }
    String answer = isRefused ? "403 used" : serve(line);
    busyUntilNanos = Math.max(busyUntilNanos, clock.now()) + SERVING_NANOS;
    observer.sent(new byte[0]);
    clock.schedule(busyUntilNanos, () -> observer.answered(http(answer)));
    return Optional.of(() -> {});
  }

  @Override
  public void attach() {
    isTapped = true;
  }

  @Override
  public void detach() {
    isTapped = false;
  }

  @Override
  public void listen(Listener next) {
    listener = next;
  }

  @Override
  public void hearCalls(boolean hears) {
    hearsCalls = hears;
  }

  @Override
  public void close() {}
}
