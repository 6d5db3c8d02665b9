package dev.ordeal.recovery.check;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ordeal.environments.CallTaps;
import dev.ordeal.environments.Containers;
import dev.ordeal.environments.RequestSender;
import dev.ordeal.environments.egress.Egress;
import dev.ordeal.nemesis.Scheduler;
import dev.ordeal.recovery.calls.Exchange;
import dev.ordeal.recovery.check.MadeUpStack.Trait;
import dev.ordeal.report.search.CallFault;
import dev.ordeal.runner.walk.WalkStep;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One copy of a {@link MadeUpStack}: its data, its answers, and its calls as taps would see them.
 */
final class MadeUpApplication implements CallTaps, RequestSender {
  private static final long SECOND = 1_000_000_000L;
  private static final long SERVING_NANOS = SECOND / 4;
  private static final int POOL = 40;

  /** A request or call, with what follows once its held reply is released. */
  private record To(String service, int port, boolean isFirst, List<Runnable> waiting)
      implements CallTaps.Handle {
    To(String service, int port, boolean isFirst) {
      this(service, port, isFirst, new ArrayList<>());
    }

    @Override
    public void detachClient() {}

    @Override
    public void end() {
      List<Runnable> all = List.copyOf(waiting);
      waiting.clear();
      all.forEach(Runnable::run);
    }
  }

  enum Fate {
    ANSWERED,
    NEVER_ARRIVED,
    REPLY_LOST,
    GOT_503,
    GOT_429,
    HELD
  }

  private final MadeUpStack stack;
  private final Scheduler clock;
  private final SplittableRandom random;
  private final Set<String> down = new HashSet<>();
  private final Map<String, Long> storedAtNanos = new HashMap<>();
  private final List<String> items = new ArrayList<>();
  private Listener listener = (call, caller, beginning) -> Decision.PASS;
  private final Optional<MadeUpRaces> races;
  private final Optional<MadeUpShop> shop;
  private final Optional<MadeUpOffice> office;

  /** The last call, if its reply is held for the copy of a request. */
  private Optional<To> held = Optional.empty();

  private boolean isResending;
  private boolean isTapped;
  private boolean hearsCalls;
  private long readyNanos;
  private long busyUntilNanos;
  private long backlogUntilNanos;
  private int leaked;
  private int starts;
  private int runs;
  private boolean isStuck;
  private boolean hasExited;
  private final List<Containers.LogEntry> log = new ArrayList<>();
  private boolean isRelapsing;
  private boolean isLocked;
  private boolean hasHiddenDamage;
  private boolean hasForeignWrite;
  private long countsUntilNanos;
  private long longestHangNanos;
  private boolean isTorn;
  private long rewrittenNanos;
  private Optional<Long> killedInWriteNanos = Optional.empty();
  private boolean hasLeftovers;
  private boolean hasRetried;
  private boolean hasPassed;

  /** All copies of a search share this. */
  private final AtomicBoolean hasLostWrite;

  MadeUpApplication(
      MadeUpStack stack,
      Scheduler clock,
      Egress egress,
      long seed,
      boolean hasKeptData,
      AtomicBoolean hasLostWrite) {
    this.hasLostWrite = hasLostWrite;
    this.stack = stack;
    this.clock = clock;
    random = new SplittableRandom(seed);
    races =
        Optional.of(stack.trait())
            .filter(Trait::isOfRaces)
            .map(trait -> new MadeUpRaces(trait, this));
    shop =
        Optional.of(stack.trait())
            .filter(Trait::isOfShop)
            .map(trait -> new MadeUpShop(trait, this, clock, egress));
    office =
        Optional.of(stack.trait())
            .filter(Trait::isOfOffice)
            .map(trait -> new MadeUpOffice(trait, this, clock));
    // The first start of such a stack imports its schema.
    readyNanos =
        clock.now() + stack.start().toNanos() * (stack.isSlowToStart() && !hasKeptData ? 4 : 1);
    hasLeftovers = hasKeptData && stack.is(Trait.DATA_NAMES_ITS_COPY);
  }

  /** Returns the log of its database. */
  List<Containers.LogEntry> log() {
    return shop().map(MadeUpShop::log).orElse(log);
  }

  boolean isDown(String service) {
    return down.contains(service);
  }

  boolean hasExited(String service) {
    return hasExited && service.equals("api");
  }

  Optional<MadeUpShop> shop() {
    return shop;
  }

  Optional<MadeUpOffice> office() {
    return office;
  }

  int runs() {
    return runs;
  }

  /** Returns how long the longest run of the tests has hung before it was killed. */
  long longestHangNanos() {
    return longestHangNanos;
  }

  /** Returns whether a write of Ordeal has come while tests that count records were running. */
  boolean hasForeignWrite() {
    return hasForeignWrite;
  }

  boolean letsTestsHang() {
    return isLocked && stack.is(Trait.HANGS_AT_FIRST_START);
  }

  void killedAfter(long nanos) {
    longestHangNanos = Math.max(longestHangNanos, nanos);
  }

  void lock() {
    isLocked = true;
  }

  /** Takes a service out. Without a way, it stops gracefully. */
  void takeOut(String service, Optional<WalkStep.Way> way) {
    down.add(service);
    shop.filter(any -> !way.equals(Optional.of(WalkStep.Way.PAUSE)))
        .ifPresent(own -> own.started(service));
    office
        .filter(any -> service.equals("worker"))
        .ifPresent(own -> own.workerLeft(!way.equals(Optional.of(WalkStep.Way.PAUSE))));
    boolean isKill = way.equals(Optional.of(WalkStep.Way.KILL));
    if (service.equals("api") && !way.equals(Optional.of(WalkStep.Way.PAUSE))) {
      isStuck = false;
      hasLeftovers &= !stack.is(Trait.TESTS_LEAVE_STATE);
      hasExited = false;
      isRelapsing = false;
      hasHiddenDamage = false;
      leaked = 0;
      starts++;
      killedInWriteNanos =
          Optional.of(clock.now()).filter(now -> isKill && now - rewrittenNanos < 10 * SECOND);
    } else if (service.equals("db")) {
      isStuck |= stack.trait().isAnyOf(Trait.STUCK_AFTER_KILL, Trait.REFUSES_AFTER_KILL) && isKill;
      isStuck |=
          stack.trait().isAnyOf(Trait.STUCK_AFTER_FAILOVER, Trait.CRASHES_AND_HANGS)
              && way.equals(Optional.of(WalkStep.Way.VANISH));
      if (stack.is(Trait.KEEPS_NO_DATA) && !way.equals(Optional.of(WalkStep.Way.PAUSE))) {
        storedAtNanos.clear();
      }
      hasExited |= stack.is(Trait.CRASHES_AND_HANGS) && isKill;
      hasHiddenDamage |= stack.is(Trait.HIDES_DAMAGE_OF_KILL) && isKill;
      isRelapsing |= stack.is(Trait.KEEPS_RELAPSING) && isKill;
      if (isKill && stack.is(Trait.LOSES_ITEMS)) {
        items.remove(items.size() - 1);
      } else if (isKill && stack.is(Trait.DOUBLES_ITEMS)) {
        items.add(items.get(items.size() - 1));
      }
    }
  }

  void bringBack(String service) {
    office.ifPresent(MadeUpOffice::workerReturned);
    if (service.equals("api") && stack.is(Trait.TORN_BY_OUTAGE)) {
      isTorn |= killedInWriteNanos.filter(then -> clock.now() - then > 30 * SECOND).isPresent();
      killedInWriteNanos = Optional.empty();
    }
    if (down.remove(service) && List.of("api", "db").contains(service)) {
      readyNanos =
          clock.now() + (service.equals("api") ? stack.start() : stack.backOff()).toNanos();
    }
  }

  private boolean serves() {
    return !isDown("api")
        && !isDown("db")
        && clock.now() >= readyNanos
        && !isStuck
        && !hasExited
        && leaked < POOL;
  }

  /** Runs the tests, and calls back with their error. */
  void runTests(Consumer<Optional<String>> then) {
    Consumer<Optional<String>> ended =
        error -> {
          hasLeftovers |=
              stack.trait().isAnyOf(Trait.TESTS_LEAVE_DATA, Trait.TESTS_LEAVE_STATE)
                  && hasPassed
                  && error.isPresent();
          hasPassed |= error.isEmpty();
          boolean flakes =
              error.isEmpty()
                  && stack.is(Trait.FLAKY_TESTS)
                  // A control of 150 runs may miss a flake that is left to chance alone.
                  && (random.nextInt(10 + (int) (stack.seed() % 20)) == 0 || runs % 140 == 0);
          then.accept(flakes ? Optional.of("a flaky assertion") : error);
        };
    if (hasLeftovers) {
      log.add(new Containers.LogEntry(clock.now(), "ERROR: that name is taken"));
      ended.accept(
          Optional.of(
              "the user of the tests exists" + (stack.is(Trait.TESTS_LEAVE_STATE) ? ": 409" : "")));
      return;
    }
    runs++;
    countsUntilNanos = down.isEmpty() && serves() ? clock.now() + stack.run().toNanos() : 0;
    hasRetried = false;
    List<Step> steps = new ArrayList<>();
    for (String kind : List.of("likes", "views", "orders").subList(3 - stack.kinds(), 3)) {
      String path = "/%s/n%s?login=%s".formatted(kind, runs, starts);
      steps.add(new Step("PUT " + path, "20"));
      steps.add(new Step("GET " + path, "20"));
    }
    tryRequests(
        races
            .map(own -> own.tests(runs))
            .or(() -> shop.map(any -> MadeUpShop.tests(runs)))
            .or(() -> office.map(any -> MadeUpOffice.tests(runs)))
            .orElse(steps),
        ended);
  }

  /** A request of the tests, and how its answer must begin. */
  record Step(String line, String expected) {}

  private void tryRequests(List<Step> steps, Consumer<Optional<String>> then) {
    if (steps.isEmpty()) {
      boolean isAmiss =
          isDown("cache")
              || hasRetried
              || hasHiddenDamage
              || office.filter(MadeUpOffice::hasStrangers).isPresent()
              || clock.now() < backlogUntilNanos - 20 * SECOND
              || (isRelapsing && runs % 3 == 0);
      then.accept(Optional.of("the page took too long").filter(any -> isAmiss));
      return;
    }
    Step step = steps.get(0);
    request(
        step.line(),
        answer -> {
          if (answer.startsWith(step.expected())) {
            tryRequests(steps.subList(1, steps.size()), then);
          } else {
            String name = step.line().substring(0, step.line().lastIndexOf('/'));
            then.accept(
                Optional.of(
                    name
                        + " got "
                        + (answer.matches("(409|500) .*")
                            ? answer.substring(4)
                            : answer.substring(0, 3))));
          }
        });
  }

  /** Sends a request from outside of the stack, and calls back with its status and its body. */
  private void request(String line, Consumer<String> then) {
    if (!isTapped) {
      serve(line, then);
      return;
    }
    byte[] bytes = (line + " HTTP/1.1\r\n\r\n").getBytes(ISO_8859_1);
    Decision decision = listener.heard(new To("api", 80, true), Optional.empty(), bytes);
    decision.observer().sent(bytes);
    serve(
        line,
        answer -> {
          decision.observer().answered(http(answer));
          then.accept(answer);
        });
  }

  private void serve(String line, Consumer<String> then) {
    if (races.isPresent() && serves()) {
      races.get().serve(line, then);
    } else if (office.isPresent() && serves()) {
      office.get().serve(line, then);
    } else {
      String answer = serve(line);
      afterReply(() -> then.accept(answer));
    }
  }

  /** Goes on once the last call has its reply. */
  void afterReply(Runnable next) {
    Optional<To> call = held;
    held = Optional.empty();
    call.ifPresentOrElse(each -> each.waiting().add(next), next);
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
    if (isStuck
        && stack.is(Trait.REFUSES_AFTER_KILL)
        && clock.now() >= readyNanos
        && !isDown("db")) {
      return "403 forbidden";
    }
    if (!serves()) {
      return "503 unavailable";
    }
    if (isTorn) {
      return "500 unreadable";
    }
    if (shop.isPresent()) {
      return shop.get().serve(line.split(" ", -1)[0], line.split(" ", -1)[1]);
    }
    String path = line.substring(4, line.indexOf('?'));
    if (path.startsWith("/items/")) {
      items.add(path.substring("/items/".length()));
      return "201 stored";
    } else if (stack.is(Trait.ENDS_LOGINS) && !line.endsWith("=" + starts)) {
      return "401 sign in";
    } else if (line.startsWith("PUT")) {
      return isLocked ? "409 locked" : store(path);
    } else if (call("GET") != Fate.ANSWERED) {
      hasHiddenDamage |=
          stack.is(Trait.HIDES_DAMAGE_OF_CALL)
              || (stack.is(Trait.HIDES_DAMAGE_ONCE) && !hasLostWrite.getAndSet(true));
      return "503 unavailable";
    }
    if (stack.is(Trait.MOVES_ON_BY_ITSELF) && storedAtNanos.containsKey(path)) {
      return "200 the record is "
          + (clock.now() - storedAtNanos.get(path) < 2 * SECOND ? "new " : "old ")
          + path;
    }
    return storedAtNanos.getOrDefault(path, Long.MAX_VALUE) <= clock.now()
        ? "200 record " + path
        : "404 missing";
  }

  private String store(String path) {
    Fate fate = call("SET");
    if (fate != Fate.ANSWERED && stack.is(Trait.MOVES_ON_BY_ITSELF)) {
      storedAtNanos.put(path, clock.now() - 2 * SECOND);
      return "201 stored";
    }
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
    return stack
                .trait()
                .isAnyOf(
                    Trait.SLOW_RETRY,
                    Trait.LATE_WRITES,
                    Trait.LOSES_WRITE,
                    Trait.LOSES_WRITE_OF_FLOW)
            || (stack.is(Trait.LOSES_WRITE_ONCE)
                && fate == Fate.NEVER_ARRIVED
                && !hasLostWrite.getAndSet(true))
        ? "201 stored"
        : "503 unavailable";
  }

  Fate call(String verb) {
    return call("api", verb);
  }

  Fate call(String caller, String verb) {
    return call(to -> listener.heard(to, Optional.of(caller), verb.getBytes(ISO_8859_1)));
  }

  /** The worker has sent this call long before, so the taps hear of it only with its reply. */
  Fate awaitJob() {
    return call(to -> listener.heardAtReply(to, "worker", "BRPOP".getBytes(ISO_8859_1)));
  }

  /** Has db push an update to a subscriber, and runs an action if it is held and then released. */
  Fate push(String subscriber, Runnable whenReleased) {
    To push = new To("db", 6379, false, new ArrayList<>(List.of(whenReleased)));
    Decision decision =
        isTapped && hearsCalls
            ? listener.heardPush(push, subscriber, "SUBSCRIBE".getBytes(ISO_8859_1))
            : Decision.PASS;
    decision.observer().answered(new byte[0]);
    return decision.action().equals(Action.PASS)
        ? Fate.ANSWERED
        : decision.action().equals(Action.of(CallFault.HOLD_REPLY)) ? Fate.HELD : Fate.REPLY_LOST;
  }

  private Fate call(Function<To, Decision> taps) {
    if (!isTapped || !hearsCalls) {
      return Fate.ANSWERED;
    }
    To call = new To("db", 6379, stack.is(Trait.LEAKS_SLOWLY));
    Decision decision = taps.apply(call);
    if (decision.action().equals(Action.of(CallFault.ANSWER_503))) {
      if (!stack.is(Trait.LEAKS_AT_503)) {
        decision.observer().closed(/* byCaller= */ true);
      }
      return Fate.GOT_503;
    }
    if (decision.action().equals(Action.of(CallFault.ANSWER_429))) {
      decision.observer().closed(/* byCaller= */ true);
      return Fate.GOT_429;
    }
    boolean isDropped = decision.action().equals(Action.of(CallFault.DROP_CALL));
    if (!isDropped) {
      decision.observer().answered(new byte[0]);
    }
    if (decision.action().equals(Action.PASS)) {
      return Fate.ANSWERED;
    }
    if (isResending
        && shop.isEmpty()
        && decision.action().equals(Action.of(CallFault.HOLD_REPLY))) {
      held = Optional.of(call);
      return Fate.ANSWERED;
    }
    decision.observer().closed(/* byCaller= */ true);
    leaked += stack.is(Trait.LEAKS_SLOWLY) ? 1 : 0;
    return isDropped ? Fate.NEVER_ARRIVED : Fate.REPLY_LOST;
  }

  /** Hands in an item, as a request that the taps see, and returns whether it was accepted. */
  boolean write(String id) {
    List<String> answer = new ArrayList<>();
    request("PUT /items/" + id + "?", answer::add);
    return answer.get(0).startsWith("2");
  }

  String list() {
    return String.join("\n", items);
  }

  /** Serves one repeated request after the other. Without the taps, these are steady traffic. */
  @Override
  public Optional<Sent> send(String service, int port, byte[] request, Observer observer) {
    if (request.length == 0) {
      return Optional.of(() -> {});
    }
    String text = new String(request, ISO_8859_1);
    String line = text.substring(0, text.indexOf(" HTTP"));
    // The tests of the leaking stack use tokens that are valid only once.
    boolean isRefused = stack.is(Trait.LEAKS_SLOWLY) || (!isTapped && !stack.takesTraffic());
    if (stack.is(Trait.BACKLOG) && !isTapped && line.startsWith("PUT")) {
      backlogUntilNanos =
          Math.max(backlogUntilNanos, clock.now()) + (stack.seed() % 2 == 0 ? 5 : 3) * SECOND;
    }
    if (!isRefused && line.startsWith("PUT")) {
      rewrittenNanos = clock.now();
      hasForeignWrite |=
          clock.now() < countsUntilNanos
              && clock.now() > readyNanos + 30 * SECOND
              && down.isEmpty();
    }
    Consumer<String> then =
        answer -> {
          busyUntilNanos = Math.max(busyUntilNanos, clock.now()) + SERVING_NANOS;
          clock.schedule(busyUntilNanos, () -> observer.answered(http(answer)));
        };
    observer.sent(new byte[0]);
    isResending = observer instanceof Exchange exchange && exchange.isResent();
    if (isRefused) {
      then.accept("403 used");
    } else if (isRelapsing && random.nextInt(5) == 0) {
      then.accept("503 unavailable");
    } else {
      serve(line, then);
    }
    isResending = false;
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
