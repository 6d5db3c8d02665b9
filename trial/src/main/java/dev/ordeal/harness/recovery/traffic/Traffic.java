package dev.ordeal.harness.recovery.traffic;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.harness.environment.Threads;
import dev.ordeal.harness.recovery.Outcomes;
import dev.ordeal.harness.recovery.TrafficNote;
import dev.ordeal.harness.recovery.calls.Exchange;
import dev.ordeal.harness.recovery.calls.RecordedRun;
import dev.ordeal.harness.recovery.calls.Resender;
import dev.ordeal.harness.recovery.calls.TrafficMode;
import dev.ordeal.harness.walk.Call;
import dev.ordeal.report.search.UserImpact;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The traffic of one copy of a stack, made of two recorded runs of its tests. Its methods are
 * called in the trial's loop, and call back there.
 */
public final class Traffic {
  /** A request that was under way at a graceful stop, with an error if it was dropped. */
  public record AtStop(long nanos, Optional<String> error) {}

  /**
   * What the requests got around a fault.
   *
   * @param isAnyStale whether one of them failed to the end, although the tests passed again
   */
  public record Seen(Outcomes outcomes, boolean isAnyStale) {}

  private final List<RepeatedRequest> candidates;
  private final Resender sender;
  private final Executor loop;
  private final LongSupplier clock;
  private final TrafficCheck check = new TrafficCheck(this::send);

  /** One thread sends at the steady rate, and one waits in a check. Both end when they are idle. */
  private final ScheduledThreadPoolExecutor threads =
      new ScheduledThreadPoolExecutor(2, Threads.daemons("ordeal-traffic"));

  private volatile List<EarlierRead> reads;
  private Optional<RequestStream> stream = Optional.empty();
  private boolean isStopped;

  /** Prepares it without sending anything. */
  public Traffic(
      RecordedRun earlier, RecordedRun later, Resender sender, Executor loop, LongSupplier clock) {
    this.sender = sender;
    this.loop = loop;
    this.clock = clock;
    candidates = RepeatedRequest.of(earlier, later, sender::allows);
    reads = EarlierRead.of(earlier, later);
    threads.setKeepAliveTime(1, TimeUnit.SECONDS);
    threads.allowCoreThreadTimeOut(true);
  }

  private SentRequest send(Exchange request) {
    return new SentRequest(request, sender, clock);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The loop gets any exception.
  private <T> void inBackground(Supplier<T> work, Consumer<T> then) {
    CompletableFuture<T> result = CompletableFuture.supplyAsync(work, threads);
    result.whenComplete((value, failure) -> loop.execute(() -> then.accept(result.join())));
  }

  /** Finds what can be repeated and how often, begins to send that, and then says if it sends. */
  public void begin(Consumer<Boolean> then) {
    inBackground(
        () -> {
          keepReadsThatHold();
          return check.measure(candidates);
        },
        load -> {
          stream =
              load.filter(any -> !isStopped)
                  .map(each -> new RequestStream(each, this::send, threads, clock));
          then.accept(stream.isPresent());
        });
  }

  private void keepReadsThatHold() {
    reads = reads.stream().filter(each -> each.isKeptIn(check.send(each.recorded()))).toList();
  }

  /**
   * Hears that the tests have passed beside it. That run may have deleted data or ended a login, so
   * it tries all requests again. If any of the others has failed meanwhile, it lowers the load.
   */
  public void confirm(Consumer<Boolean> then) {
    RequestStream running = stream.orElseThrow();
    inBackground(
        () -> {
          keepReadsThatHold();
          return check.usual(running.load().requests());
        },
        kept -> {
          boolean isTooMuch =
              running.takeSamples().stream()
                  .anyMatch(each -> kept.contains(each.request()) && each.outcome().isError());
          if (kept.isEmpty() || running.isRateLimited()) {
            stop();
            stream = Optional.empty();
          } else {
            running.change(
                isTooMuch ? running.load().with(kept).lowered() : running.load().with(kept));
          }
          then.accept(stream.isPresent());
        });
  }

  /** Describes it, while it sends. */
  public TrafficNote note() {
    Load load = stream.orElseThrow().load();
    long writes = load.requests().stream().filter(each -> !each.recorded().isRead()).count();
    return new TrafficNote(
        true,
        Optional.of(
            writes == 0 || writes == load.requests().size()
                ? TrafficMode.TESTS
                : TrafficMode.READS),
        "Ordeal repeats %s of the tests (%s). It sends %s a minute, and %s at once when a fault strikes"
            .formatted(
                Phrases.count(load.requests().size(), "request"),
                writes == 0 ? "only reads" : Phrases.count(writes, "write"),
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

  public boolean isHanging() {
    return stream.filter(RequestStream::isHanging).isPresent();
  }

  public boolean isCalmSince(long nanos) {
    return stream.stream().allMatch(each -> each.isCalmSince(nanos));
  }

  /**
   * Sends a service some of its slowest request, and returns a test of whether they have arrived.
   */
  public BooleanSupplier sendTo(String service) {
    List<SentRequest> sent =
        stream.flatMap(each -> each.slowestOf(service).map(each::sendSome)).orElse(List.of());
    return () -> sent.stream().allMatch(each -> each.isDelivered() || each.reply().isDone());
  }

  /** Tells how each request ends that a service is working on now. */
  public void followUnderWay(String service, Consumer<AtStop> ended) {
    stream.ifPresent(each -> each.followUnderWay(service, loop, ended));
  }

  /**
   * Returns what the requests have got since the last call.
   *
   * @param recoveredNanos when the tests passed again, if they did. A request that fails from then
   *     to the end may only have lost its login, and so is not counted after that time
   */
  public Seen takeSamples(Optional<Long> recoveredNanos) {
    List<RequestStream.Sample> all = stream.map(RequestStream::takeSamples).orElse(List.of());
    Map<RepeatedRequest, Outcomes.Sample> last = new HashMap<>();
    all.forEach(each -> last.put(each.request(), each.outcome()));
    List<RepeatedRequest> stale =
        candidates.stream()
            .filter(each -> recoveredNanos.isPresent() && last.containsKey(each))
            .filter(each -> last.get(each).fate() == Outcomes.Fate.FAILED)
            .toList();
    return new Seen(
        new Outcomes(
            UserImpact.Source.REQUESTS,
            all.stream()
                .filter(
                    each ->
                        !stale.contains(each.request())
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
  public void readAgain(Consumer<Reads> then) {
    inBackground(
        () -> {
          Map<EarlierRead, SentRequest.Reply> replies = new LinkedHashMap<>();
          reads.forEach(each -> replies.put(each, check.send(each.recorded())));
          Map<Call.Request, String> lost = new LinkedHashMap<>();
          replies.forEach(
              (read, reply) -> read.lossIn(reply).ifPresent(loss -> lost.put(read.name(), loss)));
          return new Reads(
              reads.stream()
                  .filter(each -> each.isKeptIn(replies.get(each)))
                  .map(EarlierRead::name)
                  .collect(Collectors.toSet()),
              lost);
        },
        then);
  }

  /** Ends the steady traffic. The reads can still be sent. */
  public void stop() {
    isStopped = true;
    stream.ifPresent(RequestStream::stop);
  }
}
