package dev.ordeal.recovery.check;

import dev.ordeal.recovery.RunningCopy;
import dev.ordeal.recovery.calls.Answer;
import dev.ordeal.recovery.calls.CallNames;
import dev.ordeal.recovery.calls.Exchange;
import dev.ordeal.recovery.calls.RecordedRun;
import dev.ordeal.recovery.calls.Resender;
import dev.ordeal.recovery.flows.Client;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Sends the requests of flows as those of a recorded run, in the trial's loop. */
record FlowClient(RunningCopy copy, Resender sender, RecordedRun run) implements Client {
  static final long LONGEST_ANSWER_NANOS = 10_000_000_000L;

  /** Returns one whose run no tap follows. */
  static FlowClient unwatched(RunningCopy copy, Resender sender) {
    return new FlowClient(
        copy, sender, new RecordedRun(new CallNames(), Optional.empty(), copy::now));
  }

  @Override
  public Optional<Answer> send(Exchange request) {
    return send(request, isOver -> copy.poll(isOver, now() + LONGEST_ANSWER_NANOS));
  }

  /** Sends a request, and waits in the given way. One without an answer stays open with its run. */
  Optional<Answer> send(Exchange request, Consumer<BooleanSupplier> waiter) {
    Runnable closer = run.send(request, sender);
    BooleanSupplier isOver =
        () -> request.isComplete() || request.answer().filter(each -> !each.isRead()).isPresent();
    waiter.accept(isOver);
    if (isOver.getAsBoolean()) {
      closer.run();
    }
    return request.answer();
  }

  @Override
  public void pause(long nanos) {
    copy.sleepUntil(now() + nanos);
  }

  @Override
  public long now() {
    return copy.now();
  }
}
