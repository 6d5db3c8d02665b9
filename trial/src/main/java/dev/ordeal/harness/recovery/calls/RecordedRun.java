package dev.ordeal.harness.recovery.calls;

import dev.ordeal.harness.environment.CallTaps;
import dev.ordeal.harness.environment.CallTaps.Action;
import dev.ordeal.harness.environment.CallTaps.Decision;
import dev.ordeal.harness.environment.egress.Egress;
import dev.ordeal.harness.walk.Call;
import dev.ordeal.report.search.CallFault;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Follows the requests and calls of one run of the tests, and breaks at most one call. Thread-safe.
 */
public final class RecordedRun implements CallTaps.Listener {
  /** What comes after this many calls, or this many requests, is not looked at. */
  static final int MOST = 2_000;

  private static final long MOST_BYTES = 32 << 20;

  /** Breaks the first call that passes a test. */
  public record Fault(CallFault way, Predicate<SeenCall> target) {}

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
  private final IdentityHashMap<Exchange, CallTaps.Handle> handles = new IdentityHashMap<>();
  private final Map<String, Integer> requestCounts = new HashMap<>();
  private final Map<Call, Integer> callCounts = new HashMap<>();
  private final Map<Optional<Call.Request>, Integer> positions = new HashMap<>();
  private final Map<Call.Pair, Integer> connections = new HashMap<>();

  /** Ends each request that was detached or sent again. */
  private final List<Runnable> open = new ArrayList<>();

  private final List<Exchange> waiting = new ArrayList<>();
  private Optional<CallTaps.Handle> heldReply = Optional.empty();
  private boolean holdsRequests;
  private boolean hasOverlaps;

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
    sender
        .send(earlier, again)
        .ifPresentOrElse(sent -> open.add(sent::end), () -> again.closed(false));
    return again;
  }

  @Override
  public synchronized Decision heard(
      CallTaps.Handle call, Optional<String> caller, byte[] beginning) {
    if ((caller.isPresent() ? calls : requests).size() >= MOST) {
      return Decision.PASS;
    }
    return caller.isPresent() ? called(call, caller.get(), beginning) : requested(call, beginning);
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
    hasOverlaps |=
        isHttp && requests.stream().anyMatch(each -> each.isRepeatable() && !each.hasEnded());
    requests.add(exchange);
    handles.put(exchange, handle);
    if (holdsRequests && exchange.isRepeatable()) {
      waiting.add(exchange);
      return new Decision(Action.HOLD_CALL, exchange);
    }
    return new Decision(Action.RECORD, exchange);
  }

  /** Has each request in plain HTTP wait until it is let go, or lets them all go. */
  public synchronized void holdRequests(boolean holds) {
    holdsRequests = holds;
    if (!holds) {
      List.copyOf(waiting).forEach(this::letGo);
    }
  }

  /** Returns the first request that waits to be let go. */
  public synchronized Optional<Exchange> waitingRequest() {
    return waiting.stream().findFirst();
  }

  public synchronized void letGo(Exchange request) {
    waiting.remove(request);
    handles.get(request).letGo();
  }

  /** Returns whether the tests have sent a request before an earlier one was answered. */
  public synchronized boolean hasOverlaps() {
    return hasOverlaps;
  }

  private Decision called(CallTaps.Handle handle, String caller, byte[] beginning) {
    String name = names.of(beginning);
    Optional<Exchange> exchange = exchangeOf(caller);
    exchange.ifPresent(each -> each.involve(handle.service()));
    SeenCall call =
        new SeenCall(
            next(Optional.empty(), caller, handle.service(), name),
            exchange.map(each -> next(Optional.of(each.request()), caller, handle.service(), name)),
            exchange,
            positions.merge(exchange.map(Exchange::request), 1, Integer::sum),
            beginning.length);
    calls.add(call);
    if (isFull()) {
      whenFull.run();
    }
    if (handle.isFirst()) {
      connections.merge(call.inRun().pair(), 1, Integer::sum);
    }
    if (hasAimed || fault.filter(each -> each.target().test(call)).isEmpty()) {
      return new Decision(Action.PASS, call);
    }
    hasAimed = true;
    return new Decision(aimAt(call, handle, fault.orElseThrow().way()), call);
  }

  private Action aimAt(SeenCall call, CallTaps.Handle handle, CallFault way) {
    switch (way.moment()) {
      case AT_CALL -> noteHit(call);
      case AT_REPLY -> call.whenAnswered(() -> noteHit(call));
      case FROM_REPLY_ON -> {
        heldReply = Optional.of(handle);
        call.whenAnswered(() -> noteHold(call));
      }
    }
    return Action.of(way);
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
        .ifPresent(
            request -> {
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

  /** Returns whether a request waits, or was sent again and waits for a reply that is held. */
  private boolean isHeld(Exchange request) {
    return waiting.contains(request)
        || (heldReply.isPresent()
            && request.isResent()
            && hit.flatMap(each -> each.call().exchange()).equals(Optional.of(request)));
  }

  private Call next(Optional<Call.Request> request, String caller, String dependency, String name) {
    int number = callCounts.merge(new Call(request, caller, dependency, name, 1), 1, Integer::sum);
    return new Call(request, caller, dependency, name, number);
  }

  /** Releases a held reply, and breaks no further call. */
  public synchronized void releaseReply() {
    hasAimed = true;
    heldReply.ifPresent(CallTaps.Handle::end);
    heldReply = Optional.empty();
  }

  /**
   * Releases the held reply and the waiting requests, and ends the requests that were detached or
   * sent again.
   */
  public synchronized void release() {
    releaseReply();
    holdRequests(false);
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

  /** Returns whether a caller has opened fewer connections than it had requests to serve. */
  synchronized boolean reusesConnections(Call.Pair pair) {
    return connections.getOrDefault(pair, 0)
        < calls.stream()
            .filter(each -> each.inRun().pair().equals(pair))
            .map(SeenCall::exchange)
            .distinct()
            .count();
  }

  /** Returns what the services are working on. */
  public synchronized Egress.Request underWay() {
    List<Exchange> open = requests.stream().filter(each -> !each.hasEnded()).toList();
    if (open.isEmpty()) {
      return Egress.Request.NONE;
    }
    return open.stream().anyMatch(Exchange::isRead) ? Egress.Request.READ : Egress.Request.WRITE;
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
}
