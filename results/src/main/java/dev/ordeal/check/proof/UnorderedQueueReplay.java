package dev.ordeal.check.proof;

import dev.ordeal.history.Call;
import java.util.ArrayList;
import java.util.List;

/**
 * A queue that may return any element first. It leaves open which element a dequeue with an unknown
 * result removed, but makes sure that enough of the elements at that time remain.
 */
final class UnorderedQueueReplay implements Replay {
  /** The elements in order of insertion. */
  private final List<Object> elements = new ArrayList<>();

  /** For each dequeue with an unknown result the number of elements at that time. */
  private final List<Integer> open = new ArrayList<>();

  @Override
  public String noun() {
    return "queue";
  }

  @Override
  public boolean supports(Call call) {
    return PriorityQueueReplay.enqueues(call)
        ? call.operation().value() != null
        : call.operation().f().equals("dequeue");
  }

  @Override
  public boolean apply(Call call) {
    if (PriorityQueueReplay.enqueues(call)) {
      elements.add(call.operation().value());
      return true;
    }
    boolean empty = elements.size() == open.size();
    if (!Replay.isResultKnown(call)) {
      if (!empty) {
        open.add(elements.size());
      }
      return true;
    }
    if (call.result() == null) {
      return empty;
    }
    int youngest = elements.lastIndexOf(call.result());
    return youngest >= 0 && remove(youngest);
  }

  private boolean remove(int at) {
    for (int i = 0; i < open.size(); i++) {
      int left = open.get(i) - (open.get(i) > at ? 1 : 0);
      if (left < i + 1) {
        return false;
      }
    }
    elements.remove(at);
    open.replaceAll(there -> there > at ? there - 1 : there);
    return true;
  }

  @Override
  public Replay copy() {
    UnorderedQueueReplay copy = new UnorderedQueueReplay();
    copy.elements.addAll(elements);
    copy.open.addAll(open);
    return copy;
  }

  @Override
  public Object state() {
    return List.of(List.copyOf(elements), List.copyOf(open));
  }

  @Override
  public boolean relevant(Call other, List<Call> known) {
    return PriorityQueueReplay.enqueues(other)
        ? known.stream()
            .anyMatch(call ->
                !PriorityQueueReplay.enqueues(call)
                    && other.operation().value().equals(call.result()))
        : known.stream()
            .anyMatch(call -> !PriorityQueueReplay.enqueues(call) && call.result() == null);
  }
}
