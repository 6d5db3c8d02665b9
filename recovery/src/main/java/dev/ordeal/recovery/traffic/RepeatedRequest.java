package dev.ordeal.recovery.traffic;

import dev.ordeal.recovery.calls.Answer;
import dev.ordeal.recovery.calls.Exchange;
import dev.ordeal.recovery.calls.RecordedRun;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A request of the tests that may serve as traffic, with what a usual answer to it has. A status
 * says too little, since many services send their errors with 200.
 *
 * @param words those that its answers in two runs of the tests have in common
 * @param servers the services that work on it from its beginning to its end
 * @param reached all services that it leads to; empty where Ordeal sees no calls
 */
record RepeatedRequest(
    Exchange recorded,
    Answer usual,
    Set<String> words,
    Set<String> servers,
    Optional<Set<String>> reached) {
  private static final int MOST = 12;
  private static final int FIRST_ERROR = 400;

  /** A repeated DELETE would race with the reads, and the others have no body to judge. */
  private static final List<String> LEFT_OUT = List.of("DELETE ", "HEAD ", "OPTIONS ");

  /**
   * Chooses among the requests of the later of two runs. Those that reach other services come
   * first, so that a browser's images and scripts do not take all places.
   */
  static List<RepeatedRequest> of(
      RecordedRun earlier, RecordedRun later, Predicate<Exchange> isAllowed) {
    List<Exchange> all = later.requests();
    return all.stream()
        .filter(each -> isSuccess(each) && isAllowed.test(each))
        .filter(each -> LEFT_OUT.stream().noneMatch(each.request().name()::startsWith))
        .sorted(
            Comparator.comparing((Exchange each) -> !later.causesCalls(each))
                .thenComparingInt(each -> each.request().number()))
        .flatMap(
            each -> counterpart(each, later, earlier).map(other -> of(each, other, later)).stream())
        .limit(MOST)
        .sorted(Comparator.comparingInt(each -> all.indexOf(each.recorded)))
        .toList();
  }

  private static RepeatedRequest of(Exchange recorded, Exchange other, RecordedRun run) {
    Answer usual = recorded.answer().orElseThrow();
    Set<String> words = new HashSet<>(usual.words());
    words.retainAll(other.answer().orElseThrow().words());
    return new RepeatedRequest(
        recorded, usual, words, run.servers(recorded), run.reachedBy(recorded));
  }

  static boolean isSuccess(Exchange exchange) {
    return exchange.isRepeatable()
        && exchange.answer().filter(answer -> answer.status() < FIRST_ERROR).isPresent();
  }

  /** The names of the earlier run may still hold a random word, so its place counts too. */
  static Optional<Exchange> counterpart(Exchange request, RecordedRun own, RecordedRun other) {
    List<Exchange> others = other.requests();
    return others.stream()
        .filter(each -> each.request().equals(request.request()))
        .findFirst()
        .or(() ->
            others.size() == own.requests().size()
                ? Optional.of(others.get(own.requests().indexOf(request)))
                : Optional.empty())
        .filter(RepeatedRequest::isSuccess);
  }

  boolean isUsual(SentRequest.Reply reply) {
    return reply
        .answer()
        .filter(answer -> answer.status() == usual.status())
        .filter(answer -> !answer.isRead() || hasUsualContent(answer))
        .isPresent();
  }

  /** A read may show more or other items with time, but the answer to a write has no new words. */
  private boolean hasUsualContent(Answer answer) {
    Set<String> got = answer.words();
    return (answer.isWhole() || !usual.isWhole())
        && (recorded.isRead()
            ? got.containsAll(words) || answer.isListLike(usual)
            : got.containsAll(words) && got.size() <= usual.words().size() + 1);
  }

  String name() {
    return recorded.request().words();
  }
}
