package dev.ordeal.check.transaction;

import dev.ordeal.check.anomaly.Anomaly;
import dev.ordeal.check.explain.Phrases;
import dev.ordeal.check.transaction.Contradiction.Reason;
import dev.ordeal.check.transaction.Contradiction.Step;
import dev.ordeal.history.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Puts a contradiction into words: what the level promises, one sentence for each step, and only
 * the values that matter. Transactions are called A, B and so on, in order of time.
 */
final class Storyteller {
  private static final int LETTERS = 26;

  private final Transactions transactions;
  private final IsolationLevel level;
  private final Contradiction found;

  private final StepWords words;

  /** The transactions that have letters. */
  private final List<Integer> named;

  Storyteller(Transactions transactions, IsolationLevel level, Contradiction found) {
    this.transactions = transactions;
    this.level = level;
    this.found = found;
    TreeSet<Integer> all = new TreeSet<>(found.transactions());
    for (List<Step> cycle : found.cycles()) {
      for (Step step : cycle) {
        all.add(step.from());
        if (step.shown() >= 0) {
          all.add(step.shown());
        }
      }
    }
    this.named = List.copyOf(all);
    this.words = new StepWords(transactions, this::name);
  }

  Narrative story() {
    List<Anomaly.Involved> involved = new ArrayList<>();
    for (int each : named) {
      involved.add(new Anomaly.Involved(name(each), transactions.calls().get(each)));
    }
    String promise = Phrases.capitalized(level.word()) + " means that " + level.promise() + ".";
    String kind = kind();
    List<String> deeds = named.stream().map(each -> words.deed(each, keys())).toList();
    if (found.cycles().isEmpty()) {
      String sentence = new WrongReadWords(transactions, found, this::name).sentence();
      return new Narrative(Anomaly.of(kind, sentence, involved), promise, deeds, List.of(), "");
    }
    return new Narrative(
        Anomaly.of(kind, summary(), involved), promise, deeds, steps(), conclusion());
  }

  /** Returns the keys that matter. */
  private Set<Integer> keys() {
    Set<Integer> keys = new TreeSet<>(List.of(found.key()));
    found.cycles().forEach(cycle -> cycle.forEach(step -> keys.add(step.key())));
    return keys;
  }

  private String name(int transaction) {
    int place = named.indexOf(transaction);
    if (place < 0) {
      Call call = transactions.calls().get(transaction);
      return "process " + call.process() + " at " + Phrases.moment(call);
    }
    String letter = String.valueOf((char) ('A' + place % LETTERS));
    return place < LETTERS ? letter : letter + place / LETTERS;
  }

  /** Returns what people call it. */
  private String kind() {
    boolean timed = found.uses(Reason.REAL_TIME) || found.uses(Reason.SESSION);
    return timed && found.type() == Phenomenon.G_SINGLE ? "stale read" : found.type().plain();
  }

  private String summary() {
    int size = found.cycles().get(0).size();
    String those = size == 2 ? "two transactions" : size + " transactions";
    if (found.cycles().size() > 1) {
      return "whichever of some writes came first, the results contradict that order";
    }
    if (found.uses(Reason.REAL_TIME)) {
      return found.type() == Phenomenon.G_SINGLE
          ? "a transaction missed a write that was there before it began"
          : "the results of " + those + " contradict the order in which they ran";
    }
    if (found.uses(Reason.SESSION)) {
      return found.type() == Phenomenon.G_SINGLE
          ? "a client missed a write that it had made or seen before"
          : "the results of " + those + " contradict the order in which a client ran them";
    }
    return switch (found.type()) {
      case G0 -> "the writes of " + those + " are mixed, so that none of them came first";
      case INCOMPATIBLE_ORDER -> "two reads show the same writes in different orders";
      case G1C -> those + " saw one another's writes, so that each would have to come first";
      case FRACTURED_READ -> "a transaction saw one write of another one but missed a second one";
      case G_SINGLE ->
          "a transaction saw the effect of another one, but missed a write that came before it";
      case G_NONADJACENT -> "transactions saw the same writes in different orders";
      default ->
          found.cycles().get(0).size() == 2
              ? "two transactions each missed what the other one wrote, so neither can have come first"
              : those + " each missed what the next one wrote, so none of them can have come first";
    };
  }

  private List<String> steps() {
    List<String> sentences = new ArrayList<>();
    for (List<Step> cycle : found.cycles()) {
      int first = 0;
      for (int i = 0; i < cycle.size(); i++) {
        first = cycle.get(i).from() < cycle.get(first).from() ? i : first;
      }
      List<String> assumed = new ArrayList<>();
      for (Step step : cycle) {
        if (step.assumes()) {
          assumed.add(
              name(step.first())
                  + " wrote "
                  + ValueWords.key(transactions.key(step.key()))
                  + " before "
                  + name(step.second()));
        }
      }
      if (!assumed.isEmpty()) {
        sentences.add("Suppose that " + Phrases.joined(assumed, 0) + ":");
      }
      for (int i = 0; i < cycle.size(); i++) {
        Step step = cycle.get((first + i) % cycle.size());
        sentences.add(
            name(step.from())
                + " comes before "
                + name(step.to())
                + ", because "
                + words.because(step)
                + ".");
      }
    }
    return sentences;
  }

  private String conclusion() {
    if (found.cycles().size() > 1) {
      return "So every order is impossible.";
    }
    List<Step> cycle = found.cycles().get(0);
    int first = cycle.stream().mapToInt(Step::from).min().orElseThrow();
    int at = cycle.get(0).from() == first ? 0 : 1;
    return cycle.size() == 2
        ? "So %s must come before %s, and %s before %s, which is impossible."
            .formatted(
                name(cycle.get(at).from()),
                name(cycle.get(at).to()),
                name(cycle.get(at).to()),
                name(cycle.get(at).from()))
        : "So " + name(first) + " must come before itself, which is impossible.";
  }
}
