package dev.ordeal.recovery.calls;

import dev.ordeal.runner.walk.Call;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * What each request of the tests gets in runs that pass. A status says too little, since many
 * services send their errors with 200.
 */
public final class UsualAnswers {
  private static final int MOST_WORDS = 20_000;

  private final Map<Call.Request, Samples> samples = new HashMap<>();

  private final Deque<RecordedRun> latest = new ArrayDeque<>();

  /** The answers to one request. */
  private static final class Samples {
    private final Set<Integer> statuses = new HashSet<>();
    private final Set<String> always;
    private final Set<String> words;

    /** How many words an answer has had that no earlier one had, as with names drawn at random. */
    private long mostNewWords;

    Samples(Answer first) {
      always = first.pairs();
      words = new HashSet<>(first.words());
    }

    void add(Answer answer) {
      statuses.add(answer.status());
      always.retainAll(answer.pairs());
      mostNewWords = Math.max(mostNewWords, newWords(answer));
      if (words.size() < MOST_WORDS) {
        words.addAll(answer.words());
      }
    }

    private long newWords(Answer answer) {
      return answer.words().stream().filter(word -> !words.contains(word)).count();
    }

    boolean isLacking(Answer answer) {
      return !statuses.contains(answer.status())
          || (answer.isRead() && !answer.pairs().containsAll(always));
    }

    boolean fits(Answer answer) {
      return !isLacking(answer) && newWords(answer) <= mostNewWords;
    }
  }

  /** Learns from a run that has passed. */
  public void learn(RecordedRun run) {
    latest.add(run);
    if (latest.size() > 2) {
      latest.remove();
    }
    for (Exchange each : run.requests()) {
      each.answer()
          .filter(any -> samples.size() < RecordedRun.MOST || knows(each.request()))
          .ifPresent(answer ->
              samples.computeIfAbsent(each.request(), any -> new Samples(answer)).add(answer));
    }
  }

  /** Expects no more of each of these requests than some {@link Answer#pairs}. */
  public void expectOnly(Map<Call.Request, Set<String>> pairs) {
    samples.forEach((request, own) -> own.always.retainAll(pairs.getOrDefault(request, Set.of())));
  }

  /** Returns whether an answer has its usual status, but lacks some of its constant words. */
  public boolean lacksContent(Exchange exchange) {
    return hasUsualStatus(exchange)
        && isLacking(exchange.request(), exchange.answer().orElseThrow());
  }

  boolean knows(Call.Request request) {
    return samples.containsKey(request);
  }

  boolean isUsual(Call.Request request, Answer answer) {
    return knows(request) && samples.get(request).fits(answer);
  }

  /** Returns whether an answer has another status than usual, or lacks what it always has. */
  boolean isLacking(Call.Request request, Answer answer) {
    return samples.get(request).isLacking(answer);
  }

  /**
   * Returns how many more values of its write a read usually shows than this answer does; empty if
   * it usually shows none. A value is a token that the write of another run does not have.
   */
  OptionalInt missingValues(Exchange write, Call.Request read, Answer answer) {
    return latest.stream()
        .flatMapToInt(run -> missingValues(write, read, answer, run).stream())
        .min();
  }

  private static OptionalInt missingValues(
      Exchange write, Call.Request read, Answer answer, RecordedRun usual) {
    Set<String> written = find(usual, write.request()).map(Exchange::tokens).orElse(Set.of());
    int shown =
        find(usual, read)
            .flatMap(Exchange::answer)
            .map(earlier -> shown(earlier, written, write.tokens()))
            .orElse(0);
    return shown == 0
        ? OptionalInt.empty()
        : OptionalInt.of(shown - shown(answer, write.tokens(), written));
  }

  private static int shown(Answer answer, Set<String> written, Set<String> ofOtherRun) {
    return (int)
        answer.tokens().stream()
            .distinct()
            .filter(token -> written.contains(token) && !ofOtherRun.contains(token))
            .count();
  }

  private static Optional<Exchange> find(RecordedRun run, Call.Request request) {
    return run.requests().stream().filter(each -> each.request().equals(request)).findFirst();
  }

  /** Returns how soon one request has followed another in the latest runs, at the quickest. */
  long quickestNanos(Call.Request from, Call.Request to) {
    return latest.stream()
        .flatMap(run ->
            find(run, from)
                .flatMap(one -> find(run, to).map(other -> other.beganNanos() - one.beganNanos()))
                .stream())
        .reduce(Long.MAX_VALUE, Math::min);
  }

  /** Returns whether a request has got a status that it gets in runs that pass. */
  public boolean hasUsualStatus(Exchange exchange) {
    return knows(exchange.request())
        && exchange
            .answer()
            .map(Answer::status)
            .filter(samples.get(exchange.request()).statuses::contains)
            .isPresent();
  }

  public boolean isUsual(Exchange exchange) {
    return exchange.answer().filter(answer -> isUsual(exchange.request(), answer)).isPresent();
  }
}
