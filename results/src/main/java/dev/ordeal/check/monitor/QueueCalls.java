package dev.ordeal.check.monitor;

import static dev.ordeal.check.calls.EventRanks.NONE;

import dev.ordeal.check.calls.EventRanks;
import dev.ordeal.check.explain.CallWords;
import dev.ordeal.history.Call;
import dev.ordeal.model.Action;
import dev.ordeal.model.Model;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The calls on a queue or stack as enqueues and dequeues of numbered elements. */
final class QueueCalls {
  /** The calls, in order of invocation. */
  final List<Call> calls = new ArrayList<>();

  /** The ranks of their invocations and returns. */
  final EventRanks ranks;

  private final Map<Object, Integer> numbers = new HashMap<>();
  private final String enqueuedWord;
  private final String dequeuedWord;
  private String objection;

  /**
   * For each call the number of its element, or {@link EventRanks#NONE} if it is in one of the
   * lists below.
   */
  private final int[] element;

  private final boolean[] enqueues;

  /** Dequeues that found nothing. */
  private final List<Integer> empties = new ArrayList<>();

  /** Dequeues with an unknown result. */
  private final List<Integer> unknown = new ArrayList<>();

  /**
   * Converts the calls.
   *
   * @param enqueuedWord the model's word for it: {@code enqueued} or {@code pushed}
   * @param dequeuedWord the model's word for it: {@code dequeued} or {@code popped}
   */
  QueueCalls(Model<?> model, List<Call> judged, String enqueuedWord, String dequeuedWord) {
    this.enqueuedWord = enqueuedWord;
    this.dequeuedWord = dequeuedWord;
    element = new int[judged.size()];
    enqueues = new boolean[judged.size()];
    BitSet enqueued = new BitSet();
    for (Call call : judged) {
      add(call, model.action(call), enqueued);
    }
    ranks = new EventRanks(calls);
  }

  private void add(Call call, Action action, BitSet enqueued) {
    int number = calls.size();
    calls.add(call);
    enqueues[number] = action.f().equals("enqueue");
    Object value = enqueues[number] ? action.argument() : action.result();
    element[number] = value == null ? NONE : number(value);
    if (enqueues[number]) {
      if (enqueued.get(element[number])) {
        objection =
            objection == null
                ? Action.inWords(value) + " is " + enqueuedWord + " more than once"
                : objection;
      }
      enqueued.set(element[number]);
    } else if (value == null) {
      (action.known() ? empties : unknown).add(number);
    }
  }

  private int number(Object value) {
    return numbers.computeIfAbsent(value, v -> numbers.size());
  }

  /** Returns which element is enqueued twice, in words, or null if none is. */
  String objection() {
    return objection;
  }

  /** Returns the dequeues with an unknown result that were invoked before that rank. */
  int[] unknownDequeuesBefore(int until) {
    int count = ranks.invokedBefore(until);
    return unknown.stream().mapToInt(Integer::intValue).takeWhile(call -> call < count).toArray();
  }

  /**
   * Returns the dequeues that found nothing and returned before that rank, in order of invocation.
   */
  int[] emptyDequeuesBefore(int until) {
    int count = ranks.invokedBefore(until);
    return empties.stream()
        .mapToInt(Integer::intValue)
        .takeWhile(call -> call < count)
        .filter(call -> ranks.returned[call] < until)
        .toArray();
  }

  /** Returns the lifetimes in a prefix; {@link #fill} must fill them in. */
  ElementLifetimes lifetimes(int until) {
    return new ElementLifetimes(ranks, numbers.size(), until);
  }

  /**
   * Fills in the lifetimes.
   *
   * @return a conflict if an element is dequeued twice or never enqueued, or null
   */
  Monitor.Decision fill(ElementLifetimes lifetimes, int until) {
    int count = ranks.invokedBefore(until);
    for (int call = 0; call < count; call++) {
      if (element[call] != NONE && enqueues[call]) {
        lifetimes.addEnqueue(element[call], call);
      }
    }
    for (int call = 0; call < count; call++) {
      if (element[call] != NONE && !enqueues[call]) {
        int other = lifetimes.addDequeue(element[call], call);
        if (other != NONE) {
          Call first = calls.get(ranks.returned[call] < ranks.returned[other] ? call : other);
          return Monitor.Decision.conflict(
              "It was " + dequeuedWord + " by " + CallWords.nounWithTimes(first) + " too.", first);
        }
      }
    }
    if (lifetimes.narrow() != NONE) {
      String word = enqueuedWord.equals("pushed") ? "pushes" : "enqueues";
      return Monitor.Decision.conflict("Nothing that had begun by then " + word + " it.", null);
    }
    return null;
  }
}
