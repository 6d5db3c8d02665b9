package dev.ordeal.check.invariant;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.history.Call;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Counts how often each element was put into one queue and taken out of it. */
final class QueueElements {
  private final Map<Object, Element> elements = new LinkedHashMap<>();
  private final List<Call> missing = new ArrayList<>();

  /** For each element that was dequeued but never enqueued, the first dequeue of it. */
  private final Map<Object, Call> unexpected = new LinkedHashMap<>();

  private int enqueued;

  /** The index of the last invocation that found the queue empty; -1 if none did. */
  private long empty = -1;

  private int unknownTakes;

  /** How many failed dequeues may still hide an element from a drain that was given up. */
  private final long hiding;

  private boolean drainUnknown;
  private boolean lookedInto;

  /** How often an element was enqueued, surely or perhaps, and dequeued. */
  private static final class Element {
    private final List<Call> beforeEmpty = new ArrayList<>();
    private int enqueued;
    private int perhaps;
    private int dequeued;
    private Call dequeuedBy;
  }

  QueueElements(List<Call> calls) {
    calls.forEach(this::look);
    calls.forEach(this::count);
    hiding = hiding(calls);
    elements.forEach((value, element) -> {
      enqueued += element.enqueued;
      if (element.dequeued > 0 && element.enqueued + element.perhaps == 0) {
        unexpected.put(value, element.dequeuedBy);
      }
      int before = element.beforeEmpty.size();
      missing.addAll(element.beforeEmpty.subList(Math.min(element.dequeued, before), before));
    });
  }

  private static boolean dequeues(Call call) {
    return call.operation().f().equals("dequeue");
  }

  private static boolean drains(Call call) {
    return call.operation().f().equals("drain");
  }

  /**
   * A broker keeps what a failed dequeue took from others for a while, so the queue may only have
   * seemed empty. That is ruled out by asking again, unless the last dequeue has no answer either.
   */
  private static long hiding(List<Call> calls) {
    List<Call> takes = calls.stream().filter(call -> dequeues(call) || drains(call)).toList();
    Optional<Call> last = takes.stream().max(Comparator.comparingLong(Call::callIndex));
    if (last.isEmpty() || last.get().outcome() == Call.Outcome.OK) {
      return 0;
    }
    long seemedEmpty =
        takes.stream()
            .filter(QueueElements::findsEmpty)
            .mapToLong(Call::returnIndex)
            .max()
            .orElse(0);
    return takes.stream()
        .filter(call -> dequeues(call) && call.outcome() == Call.Outcome.FAIL)
        .filter(call -> call.callIndex() < seemedEmpty)
        .count();
  }

  private static boolean findsEmpty(Call call) {
    return call.outcome() == Call.Outcome.OK
        && (drains(call) || (dequeues(call) && call.result() == null));
  }

  private void look(Call call) {
    boolean ok = call.outcome() == Call.Outcome.OK;
    lookedInto |= ok && (drains(call) || dequeues(call));
    drainUnknown |= drains(call) && call.indeterminate();
    if (findsEmpty(call)) {
      empty = Math.max(empty, call.callIndex());
    }
    unknownTakes += dequeues(call) && call.indeterminate() ? 1 : 0;
  }

  private Element of(Object element) {
    return elements.computeIfAbsent(element, value -> new Element());
  }

  private void count(Call call) {
    boolean ok = call.outcome() == Call.Outcome.OK;
    if (call.operation().f().equals("enqueue")) {
      Element element = of(call.operation().value());
      element.enqueued += ok ? 1 : 0;
      element.perhaps += call.indeterminate() ? 1 : 0;
      if (ok && call.returnIndex() < empty) {
        element.beforeEmpty.add(call);
      }
    } else if (ok && dequeues(call) && call.result() != null) {
      take(call.result(), call);
    } else if (ok && drains(call) && call.result() != null) {
      if (!(call.result() instanceof List<?> left)) {
        throw Wording.wrong(call, "the list of what was left");
      }
      left.forEach(element -> take(element, call));
    }
  }

  private void take(Object value, Call call) {
    Element element = of(value);
    element.dequeued++;
    element.dequeuedBy = element.dequeuedBy == null ? call : element.dequeuedBy;
  }

  /** Returns how many enqueues were acknowledged. */
  int enqueued() {
    return enqueued;
  }

  Map<Object, Call> unexpected() {
    return unexpected;
  }

  /** Returns the enqueues of elements that had not come out when the queue was found empty. */
  List<Call> missing() {
    return missing;
  }

  /** Returns how many dequeues may have taken an element that no client received. */
  int unknownTakes() {
    return unknownTakes;
  }

  /** Returns whether more is missing than dequeues of unknown result can have taken. */
  boolean isAnySurelyLost() {
    return !drainUnknown && lookedInto && missing.size() > unknownTakes + hiding;
  }

  /** Returns why nothing can be said about the queue, or null. */
  String doubt() {
    if (drainUnknown) {
      return "A drain has an unknown result: it may have taken anything.";
    }
    if (!lookedInto) {
      return "No dequeue succeeded.";
    }
    int count = missing.size();
    if (count > unknownTakes) {
      return "The last dequeue has no answer, and a failed one may still hide the "
          + Phrases.count(count, "missing element")
          + ".";
    }
    return count == 0
        ? null
        : Phrases.count(count, "acknowledged element")
            + (count == 1 ? " was" : " were")
            + " never dequeued, but "
            + Phrases.count(unknownTakes, "dequeue")
            + " with an unknown result may have taken "
            + (count == 1 ? "it." : "them.");
  }

  /** Returns how many acknowledged elements have not come out, though that proves no loss. */
  long left() {
    return elements.values().stream()
        .mapToLong(element -> Math.max(0, element.enqueued - element.dequeued))
        .sum();
  }

  /** Returns how many elements came out more often than they can have been put in. */
  long twice() {
    return elements.values().stream()
        .filter(element -> element.dequeued > element.enqueued + element.perhaps)
        .count();
  }
}
