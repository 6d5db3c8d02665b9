package dev.ordeal.check.invariant;

import dev.ordeal.check.anomaly.Observed;
import dev.ordeal.check.explain.CallWords;
import dev.ordeal.check.explain.Phrases;
import dev.ordeal.history.Call;
import dev.ordeal.model.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Names elements, keys and calls in the words of invariants. */
final class Wording {
  private static final int MOST_NAMED = 5;

  private Wording() {}

  /** Returns, for example, {@code on 2 of 10 keys}, or nothing where there is only one key. */
  static String onKeys(long some, int all) {
    return all == 1 ? "" : " on " + Phrases.number(some) + " of " + Phrases.count(all, "key");
  }

  /**
   * Returns how many answers were wrong, for example {@code 3 of 10 final reads were wrong.}, or
   * nothing if it was only the one that the headline describes.
   */
  static String wrongOf(int wrong, long all, String noun) {
    return wrong == 1
        ? ""
        : Phrases.number(wrong) + " of " + Phrases.count(all, noun) + " were wrong.";
  }

  /** Returns, for example, {@code at 3.900 s through n2}. */
  static String atAndThrough(Call call) {
    return Phrases.at(call) + (call.node() == null ? "" : " through " + CallWords.node(call));
  }

  /**
   * Names elements, when clients knew of them and through which nodes: {@code They are 3, 7 and 12
   * more, acknowledged from 2.100 s to 2.400 s (9 by n2 and 5 by n5).}
   *
   * @param insertions for each element, the call that put it in
   * @param shownBy for each element, the call by which a client learned of it
   * @param verb what these calls did, such as {@code acknowledged}
   */
  static String elements(List<Call> insertions, List<Call> shownBy, String verb) {
    List<String> names = new ArrayList<>();
    for (Call insertion : insertions.subList(0, Math.min(MOST_NAMED, insertions.size()))) {
      String key = insertion.operation().key();
      names.add(
          Action.inWords(insertion.operation().value())
              + (key == null ? "" : " in " + Observed.named(key)));
    }
    Map<String, Integer> nodes = new TreeMap<>();
    Call first = shownBy.get(0);
    Call last = first;
    for (Call call : shownBy) {
      first = call.returnIndex() < first.returnIndex() ? call : first;
      last = call.returnIndex() > last.returnIndex() ? call : last;
      nodes.merge(Observed.who(call), 1, Integer::sum);
    }
    List<String> by = new ArrayList<>();
    nodes.forEach((node, count) -> by.add(Phrases.number(count) + " by " + node));
    return "They are "
        + Phrases.joined(names, insertions.size() - names.size())
        + ", "
        + verb
        + " from "
        + Phrases.moment(first)
        + " to "
        + Phrases.moment(last)
        + " ("
        + Phrases.joined(by, 0)
        + ").";
  }

  /** Returns that the result of a call is not what the checker can read. */
  static IllegalArgumentException wrong(Call call, String right) {
    return new IllegalArgumentException(
        "the "
            + call.operation().f()
            + " of index "
            + call.callIndex()
            + " is ok with the result "
            + call.result()
            + "; it must be "
            + right);
  }
}
