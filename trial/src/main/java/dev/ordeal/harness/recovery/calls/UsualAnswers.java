package dev.ordeal.harness.recovery.calls;

import dev.ordeal.harness.walk.Call;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * What each request of the tests gets in runs that pass. A status says too little, since many
 * services send their errors with 200.
 */
public final class UsualAnswers {
  private static final int MOST_WORDS = 20_000;

  private final Map<Call.Request, Samples> samples = new HashMap<>();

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

    boolean fits(Answer answer) {
      return statuses.contains(answer.status())
          && answer.pairs().containsAll(always)
          && newWords(answer) <= mostNewWords;
    }
  }

  /** Learns from a run that has passed. */
  public void learn(RecordedRun run) {
    for (Exchange each : run.requests()) {
      each.answer()
          .filter(any -> samples.size() < RecordedRun.MOST || knows(each.request()))
          .ifPresent(
              answer ->
                  samples.computeIfAbsent(each.request(), any -> new Samples(answer)).add(answer));
    }
  }

  boolean knows(Call.Request request) {
    return samples.containsKey(request);
  }

  boolean isUsual(Call.Request request, Answer answer) {
    return knows(request) && samples.get(request).fits(answer);
  }

  public boolean isUsual(Exchange exchange) {
    return exchange.answer().filter(answer -> isUsual(exchange.request(), answer)).isPresent();
  }
}
