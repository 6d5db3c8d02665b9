package dev.ordeal.recovery.traffic;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.recovery.Outcomes;
import dev.ordeal.recovery.RunningCopy;
import dev.ordeal.recovery.TrafficNote;
import dev.ordeal.recovery.WriteCount;
import dev.ordeal.recovery.calls.Exchange;
import dev.ordeal.recovery.calls.RecordedRun;
import dev.ordeal.recovery.calls.Resender;
import dev.ordeal.recovery.flows.Client;
import dev.ordeal.recovery.flows.Flow;
import dev.ordeal.recovery.flows.FlowRun;
import dev.ordeal.recovery.flows.Flows;
import dev.ordeal.recovery.flows.Step;
import dev.ordeal.recovery.flows.Users;
import dev.ordeal.report.search.UserImpact;
import dev.ordeal.runner.cells.TrafficMode;
import dev.ordeal.runner.walk.Call;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The traffic of one copy of a stack, made of the flows that it has learned. Its methods are called
 * in the trial's loop.
 */
public final class CopyTraffic {
  /** A request that was under way at a graceful stop, with an error if it was dropped. */
  public record AtStop(long nanos, Optional<String> error) {}

  /**
   * What the requests got around a fault.
   *
   * @param isAnyStale whether one of them failed to the end, although the tests passed again
   */
  public record Seen(Outcomes outcomes, boolean isAnyStale) {}

  private final Flows flows;
  private final Users users;
  private final Client client;
  private final Resender sender;
  private final RunningCopy copy;
  private final TrafficCheck check;
  private final ConfirmedWrites writes;
  private List<EarlierRead> reads = List.of();
  private Optional<RequestStream> stream = Optional.empty();
  private boolean isStopped;
  private volatile boolean isReadingBack;

  /** Prepares it without sending anything. */
  public CopyTraffic(Flows flows, Users users, Client client, Resender sender, RunningCopy copy) {
    this.flows = flows;
    this.users = users;
    this.client = client;
    this.sender = sender;
    this.copy = copy;
    check = new TrafficCheck(users, client, this::send, this::await);
    writes = new ConfirmedWrites(flows.readBacks(), users, client);
  }

  private SentRequest send(Exchange request) {
    return new SentRequest(request, sender, copy.trafficClock());
  }

  @SuppressWarnings("FutureReturnValueIgnored") // No reply is exceptional.
  private SentRequest.Reply await(SentRequest sent) {
    return copy.await(then -> sent.reply().thenAcceptAsync(then, copy.scheduler()::execute));
  }

  /**
   * Finds which flows can be sent and how often, begins to send them, and returns whether it sends.
   *
   * @param earlier a run whose data must outlast the faults
   * @param later another run of the same requests
   */
  public boolean begin(RecordedRun earlier, RecordedRun later, BooleanSupplier areTestsRunning) {
    reads = EarlierRead.of(earlier, later);
    keepReadsThatHold();
    stream =
        check
            .measure(flows)
            .filter(any -> !isStopped)
            .map(load ->
                new RequestStream(
                    load,
                    users,
                    writes,
                    this::send,
                    copy.trafficClock(),
                    () -> isReadingBack || areTestsRunning.getAsBoolean()));
    keepReadsThatHold();
    return stream.isPresent();
  }

  /** Returns the flows that it sends. */
  public List<Flow> flows() {
    return stream.map(each -> each.load().flows()).orElse(List.of());
  }

  private void keepReadsThatHold() {
    reads = reads.stream().filter(each -> each.isKeptIn(check.send(each.recorded()))).toList();
  }

  /**
   * Hears that the tests have passed since it began, and returns whether it still sends. That run
   * may have deleted data or ended a login, so it tries all requests again. If any of the others
   * has failed meanwhile, it lowers the load.
   */
  public boolean confirm() {
    RequestStream running = stream.orElseThrow();
    keepReadsThatHold();
    List<Flow> kept = check.usual(running.load().flows());
    Set<Integer> steps =
        running.load().with(kept).steps().map(Step::number).collect(Collectors.toSet());
    boolean isTooMuch =
        running.takeSamples().stream()
            .anyMatch(each -> steps.contains(each.step()) && each.outcome().isError());
    if (kept.isEmpty() || running.isRateLimited()) {
      stop();
      stream = Optional.empty();
    } else {
      running.change(isTooMuch ? running.load().with(kept).lowered() : running.load().with(kept));
    }
    return stream.isPresent();
  }

  /** Describes it, while it sends. */
  public TrafficNote note() {
    Load load = stream.orElseThrow().load();
    long all = load.steps().map(Step::number).distinct().count();
    long writing = load.steps().filter(each -> !each.isRead()).map(Step::number).distinct().count();
    return new TrafficNote(
        true,
        Optional.of(
            writing == 0 || flows.recordedReads().isEmpty()
                ? TrafficMode.TESTS
                : TrafficMode.READS),
        "Ordeal repeats %s of the tests (%s). It sends %s a minute, and %s at once when a fault strikes"
            .formatted(
                Phrases.count(all, "request"),
                writing == 0 ? "only reads" : Phrases.count(writing, "write"),
                Math.round(60 * load.perSecond()),
                load.width()));
  }

  public boolean isSending() {
    return stream.filter(each -> !each.isRateLimited()).isPresent();
  }

  public boolean isRateLimited() {
    return stream.filter(RequestStream::isRateLimited).isPresent();
  }

  /** Sends at the full rate until this time, and then at most one request a second. */
  public void fullUntil(long nanos) {
    stream.ifPresent(each -> each.fullUntil(nanos));
  }

  /** Fills the stack's pools, since a fault is about to strike. */
  public void surge() {
    stream.ifPresent(RequestStream::surge);
  }

  /** Returns whether a service works on any of the requests from its beginning to its end. */
  public boolean isServedBy(String service) {
    return stream.flatMap(each -> each.slowestOf(service)).isPresent();
  }

  /** Returns whether any of the requests may lead to a service. */
  public boolean reaches(String service) {
    return stream.filter(each -> each.reaches(service)).isPresent();
  }

  public boolean isHanging() {
    return stream.filter(RequestStream::isHanging).isPresent();
  }

  /** Returns whether a request has failed or hung since then. */
  public boolean hasTroubleSince(long nanos) {
    return stream.filter(each -> each.hasTroubleSince(nanos)).isPresent();
  }

  /** Returns whether a write is under way. */
  public boolean isWriting() {
    return stream.filter(RequestStream::isWriting).isPresent();
  }

  public boolean isCalmSince(long nanos) {
    return stream.stream().allMatch(each -> each.isCalmSince(nanos));
  }

  /**
   * Sends a service some of its slowest request, and returns a test of whether they have arrived.
   */
  public BooleanSupplier sendTo(String service) {
    List<SentRequest> sent =
        stream
            .flatMap(each ->
                each.slowestOf(service).map(step -> each.sendNext(usersAt(step, each.unqueued()))))
            .orElse(List.of());
    return () -> sent.stream().allMatch(each -> each.isDelivered() || each.reply().isDone());
  }

  /** Takes some users up to a step, and returns those that have got there. */
  private List<FlowRun> usersAt(Step step, int count) {
    Flow flow =
        flows().stream().filter(each -> each.steps().contains(step)).findFirst().orElseThrow();
    List<FlowRun> all = Stream.generate(() -> users.beginAnew(flow)).limit(count).toList();
    all.forEach(user -> user.advance(client, next -> !next.equals(step)));
    return all.stream().filter(user -> user.next().equals(Optional.of(step))).toList();
  }

  /** Tells how each request ends that a service is working on now. */
  public void followUnderWay(String service, Consumer<AtStop> ended) {
    stream.ifPresent(each -> each.followUnderWay(service, copy.scheduler()::execute, ended));
  }

  /**
   * Returns what the requests have got since the last call.
   *
   * @param recoveredNanos when the tests passed again, if they did. A request that fails from then
   *     to the end may only have lost its login, and so is not counted after that time
   */
  public Seen takeSamples(Optional<Long> recoveredNanos) {
    List<RequestStream.Sample> all = stream.map(RequestStream::takeSamples).orElse(List.of());
    Map<Integer, Outcomes.Sample> last = new HashMap<>();
    all.forEach(each -> last.put(each.step(), each.outcome()));
    List<Integer> stale =
        last.keySet().stream()
            .filter(step ->
                recoveredNanos.filter(nanos -> last.get(step).beganNanos() >= nanos).isPresent())
            .filter(step -> last.get(step).fate() == Outcomes.Fate.FAILED)
            .toList();
    return new Seen(
        new Outcomes(
            UserImpact.Source.REQUESTS,
            all.stream()
                .filter(each ->
                    !stale.contains(each.step())
                        || each.outcome().beganNanos() < recoveredNanos.orElseThrow())
                .map(RequestStream.Sample::outcome)
                .toList(),
            last.size()),
        !stale.isEmpty());
  }

  /**
   * What the reads of the earlier run get now.
   *
   * @param lost describes each that has lost its answer
   */
  public record Reads(Set<Call.Request> kept, Map<Call.Request, String> lost) {}

  /** Sends the reads of the earlier run again. */
  public Reads readAgain() {
    Reads now = new Reads(new HashSet<>(), new LinkedHashMap<>());
    for (EarlierRead read : reads) {
      SentRequest.Reply reply = check.send(read.recorded());
      read.lossIn(reply, flows().stream().anyMatch(Flow::writes))
          .ifPresent(loss -> now.lost().put(read.name(), loss));
      if (read.isKeptIn(reply)) {
        now.kept().add(read.name());
      }
    }
    return now;
  }

  /**
   * Has users send writes that will be read back, since these services are about to get a fault.
   */
  public void keepReceipts(List<String> services) {
    writes.begin(services);
  }

  /** Returns those writes if any has taken effect twice. The stack need not have recovered. */
  public Optional<WriteCount> findDoubles() {
    return whilePaused(writes::findDoubles);
  }

  /**
   * Reads those writes back, if any was confirmed.
   *
   * @param limit how long a write may take to show
   * @param suspected hears once that some seem to be lost
   */
  public Optional<WriteCount> readBack(
      Duration limit, boolean allowsDoubles, Consumer<WriteCount> suspected) {
    return whilePaused(() -> writes.count(limit, allowsDoubles, suspected));
  }

  /** Further users would change the lists and counts that are compared. */
  private <T> T whilePaused(Supplier<T> reads) {
    isReadingBack = true;
    T result = reads.get();
    isReadingBack = false;
    return result;
  }

  /** Ends the steady traffic. The reads can still be sent. */
  public void stop() {
    isStopped = true;
    stream.ifPresent(RequestStream::stop);
  }
}
