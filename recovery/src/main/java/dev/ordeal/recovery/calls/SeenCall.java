package dev.ordeal.recovery.calls;

import dev.ordeal.environments.CallTaps;
import dev.ordeal.runner.walk.Call;
import java.util.Optional;

/** A call between two services in one run of the tests. Thread-safe. */
public final class SeenCall implements CallTaps.Observer {
  private final Call inRun;
  private final Optional<Call> inRequest;
  private final Optional<Exchange> exchange;
  private final Optional<Exchange> job;

  /** Its place among all calls of its request, from 1. */
  private final int position;

  private final int size;
  private volatile boolean hasErrorAnswer;
  private volatile Runnable whenAnswered = () -> {};
  private volatile boolean isAnswered;
  private volatile boolean isGivenUp;
  private volatile boolean isFollowed;

  /**
   * Creates one.
   *
   * @param job the request whose job its caller does, if that is a worker
   */
  SeenCall(
      Call inRun,
      Optional<Call> inRequest,
      Optional<Exchange> exchange,
      Optional<Exchange> job,
      int position,
      int size) {
    this.job = job;
    this.position = position;
    this.inRun = inRun;
    this.inRequest = inRequest;
    this.exchange = exchange;
    this.size = size;
  }

  Call inRun() {
    return inRun;
  }

  /** Returns its services and its name, without its place. */
  public Call kind() {
    return inRun.kind();
  }

  Optional<Call> inRequest() {
    return inRequest;
  }

  /** Returns the request of the tests that its caller has got last. */
  public Optional<Exchange> exchange() {
    return exchange;
  }

  /** Returns the request without which it would not be made. */
  public Optional<Exchange> cause() {
    return exchange.or(() -> job);
  }

  public boolean is(Call call) {
    return inRun.equals(call.isMadeOnce() ? call.with(Call.When.IN_RUN) : call)
        || inRequest.equals(Optional.of(call));
  }

  /**
   * Returns whether it is where another call was, and differs only in that one has no sure name.
   */
  public boolean standsFor(Call call, int place) {
    return position == place
        && job.isEmpty()
        && inRun.pair().equals(call.pair())
        && inRequest.flatMap(Call::request).equals(call.request())
        && (inRun.name().isEmpty() || CallNames.mayHideStatement(call.name()));
  }

  /**
   * Returns whether another call takes the place of this one, in a request that is sent again. A
   * new connection moves encrypted calls to other positions, but leaves them their sizes.
   */
  public boolean isRepeatedBy(SeenCall other) {
    return (inRun.name().isEmpty() && job.isEmpty())
        ? other.inRun.pair().equals(inRun.pair()) && other.size == size
        : inRequest.filter(other::is).isPresent();
  }

  public boolean isAnswered() {
    return isAnswered;
  }

  /** Returns whether its caller has closed the connection while its reply was held. */
  public boolean isGivenUp() {
    return isGivenUp;
  }

  /** Returns whether its caller has sent more on the connection while its reply was held. */
  public boolean isFollowed() {
    return isFollowed;
  }

  @Override
  public void sent(byte[] bytes) {
    isFollowed = true;
  }

  void answerWithError() {
    hasErrorAnswer = true;
  }

  /** Returns whether it has got an error answer, and its caller has not closed the connection. */
  @Override
  public boolean awaitsClose() {
    return hasErrorAnswer && !isGivenUp;
  }

  void whenAnswered(Runnable action) {
    whenAnswered = action;
  }

  @Override
  public void answered(byte[] bytes) {
    isAnswered = true;
    whenAnswered.run();
  }

  @Override
  public void closed(boolean byCaller) {
    isGivenUp |= byCaller;
  }
}
