package dev.ordeal.check.invariant;

import dev.ordeal.history.Call;
import dev.ordeal.history.Operation;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Turns transactions into the sends of {@link Logs}. {@code transact} and {@code abort} take a list
 * of what {@code send} takes. Nobody ever asks to commit the messages of an {@code abort}, so they
 * have failed whatever its outcome.
 */
final class LogTransactions {
  static final String ABORTED = "its transaction was aborted";

  private LogTransactions() {}

  /** Returns a call, and its sends if it is a transaction. */
  static Stream<Call> sends(Call call) {
    boolean aborts = call.operation().f().equals("abort");
    if (!(aborts || call.operation().f().equals("transact"))
        || !(call.operation().value() instanceof List<?> messages)) {
      return Stream.of(call);
    }
    Object results = !aborts && call.outcome() == Call.Outcome.OK ? call.result() : messages;
    if (!(results instanceof List<?> each) || each.size() != messages.size()) {
      throw Wording.wrong(call, "the log, the offset and the message of each send");
    }
    Stream<Call> sends =
        IntStream.range(0, messages.size())
            .mapToObj(i ->
                Retold.as(
                    call,
                    new Operation("send", call.operation().key(), messages.get(i)),
                    each.get(i)))
            .map(send -> aborts && send.outcome() != Call.Outcome.OPEN ? aborted(send) : send);
    return Stream.concat(Stream.of(call), sends);
  }

  private static Call aborted(Call send) {
    return new Call(
        send.operation(),
        null,
        Call.Outcome.FAIL,
        send.callIndex(),
        send.returnIndex(),
        send.callTime(),
        send.returnTime(),
        send.process(),
        send.node(),
        ABORTED);
  }
}
