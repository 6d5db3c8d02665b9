package dev.ordeal.recovery.check;

import dev.ordeal.recovery.Observation;
import dev.ordeal.recovery.RunningCopy;
import dev.ordeal.recovery.calls.Exchange;
import dev.ordeal.recovery.calls.RecordedRun;
import dev.ordeal.recovery.calls.UsualAnswers;
import dev.ordeal.recovery.flows.Fit;
import dev.ordeal.recovery.flows.Flow;
import dev.ordeal.recovery.flows.FlowRun;
import dev.ordeal.recovery.flows.Users;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Sends one flow in place of the tests, while its calls are watched. */
final class FlowRequester implements Requester {
  /** A worker makes its calls only after the flow has had its answers. */
  private static final long WORKER_NANOS = 500_000_000L;

  private final RunningCopy copy;
  private final RunRecorder recorder;
  private final Users users;
  private final Flow flow;
  private final UsualAnswers usual = new UsualAnswers();
  private List<Exchange> control = List.of();

  private FlowRequester(RunningCopy copy, RunRecorder recorder, Users users, Flow flow) {
    this.copy = copy;
    this.recorder = recorder;
    this.users = users;
    this.flow = flow;
  }

  /** Learns the answers to a flow from two runs, unless it does not work on this copy. */
  static Optional<Requester> of(RunningCopy copy, RunRecorder recorder, Users users, Flow flow) {
    FlowRequester requester = new FlowRequester(copy, recorder, users, flow);
    List<RecordedRun> passed =
        Stream.generate(requester::runPlainly)
            .limit(3)
            .filter(ended -> ended.tests().isGood())
            .limit(2)
            .map(RunRecorder.Ended::run)
            .toList();
    passed.forEach(requester.usual::learn);
    requester.usual.expectOnly(flow.constants());
    passed.forEach(run -> requester.control = run.requests());
    return Optional.<Requester>of(requester).filter(any -> passed.size() == 2);
  }

  @Override
  public RunRecorder.Ended run(Optional<RecordedRun.Fault> fault) {
    recorder.attach();
    RecordedRun run = recorder.listenToCalls(fault);
    long beganNanos = copy.now();
    Optional<String> error =
        users
            .begin(flow)
            .finish(new FlowClient(copy, recorder.resender(), run), Fit.USUAL)
            .map(FlowRun.Taken::words);
    copy.poll(() -> fault.isEmpty() || run.hit().isPresent(), copy.now() + WORKER_NANOS);
    return new RunRecorder.Ended(
        run, new Observation(beganNanos, copy.now(), 0, error, error.orElse(""), List.of()));
  }

  @Override
  public RunRecorder.Ended runPlainly() {
    RunRecorder.Ended ended = run(Optional.empty());
    recorder.end(ended.run());
    return ended;
  }

  @Override
  public UsualAnswers usual() {
    return usual;
  }

  @Override
  public Optional<Flow> flow() {
    return Optional.of(flow);
  }

  /**
   * No test says which content matters, and an order that is "new" at first may move on by itself.
   */
  @Override
  public boolean changesByItself(Exchange read) {
    return read.isRead()
        && control.stream()
            .filter(each -> each.request().equals(read.request()))
            .anyMatch(each -> usual.lacksContent(recorder.resend(each, Exchange::isComplete)));
  }
}
