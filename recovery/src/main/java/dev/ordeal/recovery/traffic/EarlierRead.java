package dev.ordeal.recovery.traffic;

import dev.ordeal.recovery.calls.Answer;
import dev.ordeal.recovery.calls.Exchange;
import dev.ordeal.recovery.calls.RecordedRun;
import dev.ordeal.runner.walk.Call;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A read that should keep its answer. It comes from a run whose writes are never sent again, since
 * they would bring lost data back.
 *
 * @param values the tokens of its answer that only the writes of its own run have. Other parts,
 *     such as an uptime, may change at a restart
 */
record EarlierRead(Exchange recorded, int status, Set<String> values) {
  private static final int MOST = 12;
  private static final int FIRST_ERROR = 400;
  private static final List<Integer> GONE = List.of(404, 410);

  static List<EarlierRead> of(RecordedRun earlier, RecordedRun later) {
    Set<String> own = written(earlier);

    own.removeAll(written(later));
    List<EarlierRead> reads = new ArrayList<>();
    for (Exchange each : earlier.requests()) {
      if (each.request().name().startsWith("GET ") && isSuccess(each)) {
        Answer answer = each.answer().orElseThrow();
        Set<String> values = new HashSet<>(answer.tokens());
        values.retainAll(own);
        later.requests().stream()
            .filter(other -> other.request().equals(each.request()) && isSuccess(other))
            .findFirst()
            .map(any -> new EarlierRead(each, answer.status(), values))
            .ifPresent(read -> reads.add(values.isEmpty() ? reads.size() : 0, read));
      }
    }
    return reads.stream().limit(MOST).toList();
  }

  Call.Request name() {
    return recorded.request();
  }

  private static boolean isSuccess(Exchange exchange) {
    return exchange.isRepeatable()
        && exchange.answer().filter(answer -> answer.status() < FIRST_ERROR).isPresent();
  }

  private static Set<String> written(RecordedRun run) {
    Set<String> tokens = new HashSet<>();
    run.requests().stream()
        .filter(each -> !each.isRead())
        .forEach(each -> tokens.addAll(each.tokens()));
    return tokens;
  }

  boolean isKeptIn(SentRequest.Reply reply) {
    return reply
        .answer()
        .filter(
            answer -> answer.status() == status && Set.copyOf(answer.tokens()).containsAll(values))
        .isPresent();
  }

  /**
   * Describes a loss. Any other answer, such as 401, may only mean that a login has expired.
   *
   * @param hasWrites whether the traffic adds records, for which a page of a list drops its old
   *     ones
   */
  Optional<String> lossIn(SentRequest.Reply reply, boolean hasWrites) {
    Predicate<Answer> isFilled =
        answer -> hasWrites && answer.isListLike(recorded.answer().orElseThrow());
    return reply
        .answer()
        .filter(answer -> GONE.contains(answer.status()) || answer.status() == status)
        .filter(answer -> answer.status() != status || (answer.isRead() && !isFilled.test(answer)))
        .filter(any -> !isKeptIn(reply))
        .map(answer ->
            answer.status() == status
                ? name().words() + " lacks values that it had before the fault"
                : "%s got status %s before the fault, and gets %s now"
                    .formatted(name().words(), status, answer.status()));
  }
}
