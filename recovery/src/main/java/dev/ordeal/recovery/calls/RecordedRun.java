package dev.ordeal.recovery.calls;

import dev.ordeal.environments.CallTaps;
import dev.ordeal.environments.CallTaps.Action;
import dev.ordeal.environments.CallTaps.Decision;
import dev.ordeal.environments.RequestSender;
import dev.ordeal.report.search.CallFault;
import dev.ordeal.runner.walk.Call;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Follows the requests and calls of one run of the tests or of a flow, and breaks at most one call.
 * Thread-safe.
 */
public final class RecordedRun implements CallTaps.Listener {
  /** What comes after this many calls, or this many requests, is not looked at. */
  static final int MOST = 2_000;

  private static final long MOST_BYTES = 32 << 20;

  /**
   * Breaks the first call that passes a test.
   *
   * @param whenAimed hears in the thread of a tap that this call has come
   */
  public record Fault(CallFault way, Predicate<SeenCall> target, Consumer<RecordedRun> whenAimed) {
    public Fault(CallFault way, Predicate<SeenCall> target) {
      this(way, target, run -> {});
    }

    private boolean fits(SeenCall call) {
      return target.test(call) && (!way.isErrorAnswer() || CallNames.isOfHttp(call.inRun().name()));
    }
  }

  /**
   * The call that was broken.
   *
   * @param requests how many requests had begun by then
   */
  public record Hit(SeenCall call, int requests, long nanos) {}

  private final CallNames names;
  private final Optional<Fault> fault;
  private final LongSupplier clock;
  private final AtomicLong freeBytes = new AtomicLong(MOST_BYTES);
  private final List<Exchange> requests = new ArrayList<>();
  private final List<SeenCall> calls = new ArrayList<>();

  /** The first push to each service after each write. */
  private final Map<Call, SeenCall> pushes = new LinkedHashMap<>();

  /** The calls that have followed one that keeps failing, and are like it. */
  private final List<Hit> furtherTries = new ArrayList<>();

  private final IdentityHashMap<Exchange, CallTaps.Handle> handles = new IdentityHashMap<>();
  private final Map<String, Integer> requestCounts = new HashMap<>();
  private final Map<Call, Integer> callCounts = new HashMap<>();
  private final Map<Optional<Call.Request>, Integer> positions = new HashMap<>();
  private final Map<Call.Pair, Integer> connections = new HashMap<>();

  /** Ends each request that was detached or sent again. */
  private final List<Runnable> open = new ArrayList<>();

  private Optional<CallTaps.Handle> heldReply = Optional.empty();

  /** The request whose job each worker has begun last. */
  private final Map<String, Exchange> jobs = new HashMap<>();

  /** A caller that is about to be killed. Its further calls never arrive. */
  private Optional<String> dying = Optional.empty();

  private Runnable whenFull = () -> {};
  private boolean hasAimed;
  private boolean allowsResends = true;
  private Optional<Hit> hit = Optional.empty();

  public RecordedRun(CallNames names, Optional<Fault> fault, LongSupplier clock) {
    this.clock = clock;
    this.names = names;
    this.fault = fault;
  }

  /** Sets whether the requests from now on may be sent again. */
  public synchronized void allowResends(boolean allows) {
    allowsResends = allows;
  }

  /** Sends a request of an earlier run as the request of this one, and returns its new exchange. */
  public synchronized Exchange resend(Exchange earlier, Resender sender) {
    Exchange again = earlier.again(clock.getAsLong(), freeBytes);
    requests.add(again);
    deliver(earlier, again, sender);
    return again;
  }

  /**
   * Sends a request of a flow, in place of any earlier try of it.
   *
   * @return closes its connection before the run is released
   */
  public synchronized Runnable send(Exchange request, Resender sender) {
    requests.removeIf(each -> !each.isResent() && each.request().equals(request.request()));
    requests.add(request);
    Runnable closer = deliver(request, request, sender);
    return () -> close(closer);
  }

  private Runnable deliver(Exchange request, Exchange observer, Resender sender) {
    Optional<RequestSender.Sent> sent = sender.send(request, observer);
    if (sent.isEmpty()) {
      observer.closed(false);
    }
    open.add(() -> sent.ifPresent(RequestSender.Sent::end));
    return open.getLast();
  }

  private synchronized void close(Runnable closer) {
    if (open.remove(closer)) {
      closer.run();
    }
  }

  @Override
  public synchronized Decision heard(
      CallTaps.Handle call, Optional<String> caller, byte[] beginning) {
    if ((caller.isPresent() ? calls : requests).size() >= MOST) {
      return Decision.PASS;
    }
    return caller.isPresent()
        ? called(call, caller.get(), beginning, /* isAtReply= */ false)
        : requested(call, beginning);
  }

  /** A call that has waited for a job counts as the first of that job. */
  @Override
  public synchronized Decision heardAtReply(CallTaps.Handle call, String caller, byte[] beginning) {
    boolean beginsJob =
        !isFull()
            && exchangeOf(caller).isEmpty()
            && latestWriteTo(call.service())
                .filter(write -> !write.equals(jobs.get(caller)))
                .isPresent();
    Decision ofJob =
        beginsJob ? called(call, caller, beginning, /* isAtReply= */ true) : Decision.PASS;
    if (!ofJob.action().equals(Action.PASS)) {
      return ofJob;
    }
    Decision ofPush = heardPush(call, caller, beginning);
    return ofPush.equals(Decision.PASS) ? ofJob : ofPush;
  }

  /** A push belongs to the latest write that has reached its server. */
  @Override
  public synchronized Decision heardPush(CallTaps.Handle handle, String caller, byte[] beginning) {
    Optional<Exchange> write = latestWriteTo(handle.service());
    if (write.isEmpty() || !CallNames.maySubscribe(names.of(beginning))) {
      return Decision.PASS;
    }
    Call call =
        new Call(
            write.map(Exchange::request),
            caller,
            handle.service(),
            Call.PUSH,
            1,
            Call.When.AFTER_REQUEST);
    SeenCall push = new SeenCall(call, Optional.of(call), Optional.empty(), write, 0, 0);
    return pushes.putIfAbsent(call, push) == null
        ? aim(push, handle).orElse(Decision.PASS)
        : Decision.PASS;
  }

  private Optional<Exchange> latestWriteTo(String dependency) {
    return requests.stream()
        .filter(each -> !each.isRead() && each.involves(dependency))
        .reduce((earlier, later) -> later);
  }

  /**
   * Returns the request whose job a worker does. That job begins with the worker's first call to a
   * service that the request has written to, so that a poll is counted from the one that can find
   * the job.
   */
  private Optional<Exchange> jobOf(String worker, String dependency) {
    latestWriteTo(dependency)
        .ifPresent(write ->
            jobs.merge(
                worker, write, BinaryOperator.maxBy(Comparator.comparingInt(requests::indexOf))));
    return Optional.ofNullable(jobs.get(worker));
  }

  private Decision requested(CallTaps.Handle handle, byte[] beginning) {
    boolean isHttp = CallNames.isHttp(beginning);
    String name = isHttp ? names.of(beginning) : "request to " + handle.service();
    Exchange exchange =
        new Exchange(
            new Call.Request(name, requestCounts.merge(name, 1, Integer::sum)),
            handle.service(),
            handle.port(),
            clock.getAsLong(),
            isHttp && allowsResends,
            freeBytes);
    requests.add(exchange);
    handles.put(exchange, handle);
    return new Decision(Action.RECORD, exchange);
  }

  private Decision called(
      CallTaps.Handle handle, String caller, byte[] beginning, boolean isAtReply) {
    Call kind = new Call(Optional.empty(), caller, handle.service(), names.of(beginning), 1);
    Optional<Exchange> exchange = exchangeOf(caller);
    exchange.ifPresent(each -> each.involve(handle.service()));
    Optional<Exchange> job =
        exchange.isPresent() ? Optional.empty() : jobOf(caller, handle.service());
    Optional<Call> inRequest =
        exchange
            .map(each -> next(kind.at(Optional.of(each.request()), 1)))
            .or(() ->
                job.map(each ->
                    next(kind.at(Optional.of(each.request()), 1).with(Call.When.AFTER_REQUEST))));
    boolean isProbe = kind.name().equals(CallNames.PROBE);
    SeenCall call =
        new SeenCall(
            isAtReply ? inRequest.orElseThrow() : next(kind),
            inRequest,
            exchange,
            job,
            isProbe ? 0 : positions.merge(exchange.map(Exchange::request), 1, Integer::sum),
            beginning.length);
    // A pool probes a connection only now and then, and takes another if that fails.
    if (!isProbe) {
      calls.add(call);
    }
    if (isFull()) {
      whenFull.run();
    }
    if (handle.isFirst()) {
      connections.merge(call.inRun().pair(), 1, Integer::sum);
    }
    if (dying.equals(Optional.of(caller))) {
      return new Decision(Action.of(CallFault.DROP_CALL), call);
    }
    Optional<Hit> failing =
        hit.filter(first ->
            fault.orElseThrow().way() == CallFault.KEEP_FAILING
                && first.call().kind().equals(kind));
    if (failing.isPresent()) {
      furtherTries.add(new Hit(call, requests.size(), clock.getAsLong()));
      boolean isOver = clock.getAsLong() - failing.get().nanos() >= CallFault.FAILING.toNanos();
      return new Decision(isOver ? Action.PASS : actionOf(CallFault.KEEP_FAILING, call), call);
    }
    return aim(call, handle).orElse(new Decision(Action.PASS, call));
  }

  /** Breaks a call if it is the first that the fault fits. */
  private Optional<Decision> aim(SeenCall call, CallTaps.Handle handle) {
    if (hasAimed || fault.filter(each -> each.fits(call)).isEmpty()) {
      return Optional.empty();
    }
    hasAimed = true;
    CallFault way = fault.orElseThrow().way();
    follow(call, handle, way);
    fault.orElseThrow().whenAimed().accept(this);
    return Optional.of(new Decision(actionOf(way, call), call));
  }

  private void follow(SeenCall call, CallTaps.Handle handle, CallFault way) {
    if (way.isErrorAnswer()) {
      call.answerWithError();
    } else if (way == CallFault.DELAY_PUSH) {
      heldReply = Optional.of(handle);
    }
    switch (way.moment()) {
      case AFTER_CALL -> {
        heldReply = Optional.of(handle);
        dying = Optional.of(call.inRun().caller());
        noteHit(call);
      }
      case AT_CALL -> noteHit(call);
      case AT_REPLY -> call.whenAnswered(() -> noteHit(call));
      case FROM_REPLY_ON -> {
        heldReply = Optional.of(handle);
        call.whenAnswered(() -> noteHold(call));
      }
    }
  }

  private static Action actionOf(CallFault way, SeenCall call) {
    return Action.of(
        switch (way) {
          case KILL_CALLER, DELAY_PUSH -> CallFault.HOLD_REPLY;
          case DROP_PUSH -> CallFault.DROP_REPLY;
          case KEEP_FAILING -> CallNames.failureOf(call.kind().name());
          default -> way;
        });
  }

  private synchronized void noteHit(SeenCall call) {
    hit = Optional.of(new Hit(call, requests.size(), clock.getAsLong()));
  }

  /**
   * The tests need not wait for a minute, and the service must not hear that they have given up.
   */
  private synchronized void noteHold(SeenCall call) {
    noteHit(call);
    call.exchange()
        .filter(each -> !each.hasEnded())
        .map(handles::get)
        .ifPresent(request -> {
          request.detachClient();
          open.add(request::end);
        });
  }

  /** Returns the latest request that a service works on, or else the one that it has done last. */
  private Optional<Exchange> exchangeOf(String caller) {
    Optional<Exchange> latest = Optional.empty();
    for (int i = requests.size() - 1; i >= 0; i--) {
      Exchange each = requests.get(i);
      if (each.involves(caller) && !isHeld(each)) {
        if (!each.hasEnded()) {
          return Optional.of(each);
        }
        latest = latest.or(() -> Optional.of(each));
      }
    }
    return latest;
  }

  /** Returns whether a request was sent again, and waits for a reply that is held. */
  private boolean isHeld(Exchange request) {
    return heldReply.isPresent()
        && dying.isEmpty()
        && request.isResent()
        && hit.flatMap(each -> each.call().exchange()).equals(Optional.of(request));
  }

  private Call next(Call first) {
    return first.at(first.request(), callCounts.merge(first, 1, Integer::sum)).with(first.when());
  }

  /** Releases a held reply, and breaks no further call. */
  public synchronized void releaseReply() {
    hasAimed = true;
    dying = Optional.empty();
    heldReply.ifPresent(CallTaps.Handle::end);
    heldReply = Optional.empty();
  }

  /** Releases the held reply, and ends the requests that were detached or that Ordeal has sent. */
  public synchronized void release() {
    releaseReply();
    open.forEach(Runnable::run);
    open.clear();
  }

  public synchronized Optional<Hit> hit() {
    return hit;
  }

  /** Returns whether the caller of a call has made a later one to the same dependency. */
  public synchronized boolean hasCallAfter(SeenCall call) {
    return call.isFollowed()
        || calls.stream()
            .skip(calls.indexOf(call) + 1L)
            .anyMatch(each -> each.inRun().pair().equals(call.inRun().pair()));
  }

  /** Returns how many calls like this one its request or its job has made. */
  public synchronized int count(Call call) {
    return callCounts.getOrDefault(call.at(call.request(), 1).with(call.when()), 0);
  }

  /** Returns whether a caller has opened fewer connections than it had requests to serve. */
  synchronized boolean reusesConnections(Call.Pair pair) {
    return connections.getOrDefault(pair, 0)
        < calls.stream()
            .filter(each -> each.inRun().pair().equals(pair))
            .map(SeenCall::exchange)
            .distinct()
            .count();
  }

  /** Sets what runs, in the thread of a tap, once no further call is looked at. */
  public synchronized void whenFull(Runnable action) {
    whenFull = action;
  }

  public synchronized Optional<SeenCall> find(Predicate<SeenCall> target) {
    return calls.stream().filter(target).findFirst();
  }

  public synchronized boolean isFull() {
    return calls.size() >= MOST;
  }

  public synchronized boolean causesCalls(Exchange request) {
    return !callsOf(request).isEmpty();
  }

  /** Returns the calls of a request that have had a reply, numbered within that request. */
  public synchronized List<Call> answeredCalls(Exchange request) {
    Map<Call, Integer> counts = new HashMap<>();
    List<Call> answered = new ArrayList<>();
    for (SeenCall each : calls) {
      if (each.exchange().equals(Optional.of(request))) {
        int number = counts.merge(each.kind(), 1, Integer::sum);
        if (each.isAnswered()) {
          answered.add(each.kind().at(Optional.empty(), number));
        }
      }
    }
    return answered;
  }

  private List<Call> callsOf(Exchange request) {
    return calls.stream()
        .filter(each -> each.exchange().equals(Optional.of(request)))
        .map(SeenCall::inRun)
        .toList();
  }

  /**
   * Returns the services that work on a request from its beginning to its end: the one that has
   * received it, and each that a proxy hands it on to. A proxy makes just one call, and its callee
   * speaks HTTP or makes calls in turn.
   */
  public synchronized Set<String> servers(Exchange request) {
    Map<String, List<Call>> byCaller =
        callsOf(request).stream().collect(Collectors.groupingBy(Call::caller));
    Set<String> servers = new HashSet<>();
    for (String next = request.service(); servers.add(next); ) {
      List<Call> own = byCaller.getOrDefault(next, List.of());
      if (own.size() == 1
          && (CallNames.isOfHttp(own.get(0).name())
              || byCaller.containsKey(own.get(0).dependency()))) {
        next = own.get(0).dependency();
      }
    }
    return servers;
  }

  public synchronized List<Exchange> requests() {
    return List.copyOf(requests);
  }

  /** Returns the services that a request has reached; empty if no call was seen at all. */
  public synchronized Optional<Set<String>> reachedBy(Exchange request) {
    return Optional.of(request.services()).filter(any -> !calls.isEmpty());
  }

  synchronized List<SeenCall> calls() {
    return List.copyOf(calls);
  }

  synchronized List<Call> pushes() {
    return List.copyOf(pushes.keySet());
  }

  synchronized List<Hit> furtherTries() {
    return List.copyOf(furtherTries);
  }
}
