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

/**
 * A read that should keep its answer. It comes from a run whose writes are never sent again, since
 * they would bring lost data back.
 *
 * @param name as the later run has it, whose names hold no value
 * @param values the tokens of its answer that only the writes of its own run have. Other parts,
 *     such as an uptime, may change at a restart
 * @param repeated the tokens that only the writes of the later run have, which the traffic repeats
 */
record EarlierRead(
    Exchange recorded, Call.Request name, int status, Set<String> values, Set<String> repeated) {
  private static final int MOST = 12;
  private static final List<Integer> GONE = List.of(404, 410);

  static List<EarlierRead> of(RecordedRun earlier, RecordedRun later) {
    Set<String> own = written(earlier);
    Set<String> repeated = written(later);
    repeated.removeAll(own);
    own.removeAll(written(later));
    List<EarlierRead> reads = new ArrayList<>();
    for (Exchange each : earlier.requests()) {
      if (each.request().name().startsWith("GET ") && RepeatedRequest.isSuccess(each)) {
        Answer answer = each.answer().orElseThrow();
        Set<String> values = new HashSet<>(answer.tokens());
        values.retainAll(own);
        RepeatedRequest.counterpart(each, earlier, later)
            .map(other -> new EarlierRead(each, other.request(), answer.status(), values, repeated))
            .ifPresent(read -> reads.add(values.isEmpty() ? reads.size() : 0, read));
      }
    }
    return reads.stream().limit(MOST).toList();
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

  /** A page of a list drops its old items when repeated writes add theirs. */
  private boolean isFilled(Answer answer) {
    return answer.tokens().stream().anyMatch(repeated::contains)
        && answer.isListLike(recorded.answer().orElseThrow());
  }

  /** Describes a loss. Any other answer, such as 401, may only mean that a login has expired. */
  Optional<String> lossIn(SentRequest.Reply reply) {
    return reply
        .answer()
        .filter(answer -> GONE.contains(answer.status()) || answer.status() == status)
        .filter(answer -> answer.status() != status || (answer.isRead() && !isFilled(answer)))
        .filter(any -> !isKeptIn(reply))
        .map(answer ->
            answer.status() == status
                ? name.words() + " lacks values that it had before the fault"
                : "%s got status %s before the fault, and gets %s now"
                    .formatted(name.words(), status, answer.status()));
  }
}
