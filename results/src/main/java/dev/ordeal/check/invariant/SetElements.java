package dev.ordeal.check.invariant;

import dev.ordeal.check.anomaly.Observed;
import dev.ordeal.history.Call;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Follows each element of one set through every read of all elements. */
final class SetElements {
  /** A broadcast adds its message to the set that all nodes must have in the end. */
  private static final Set<String> ADDS = Set.of("add", "broadcast");

  private final Map<Object, Element> elements = new LinkedHashMap<>();
  private final List<Call> reads = new ArrayList<>();

  /** For each element that a read returned twice, that read. */
  private final Map<Object, Call> twice = new LinkedHashMap<>();

  /** For each element that was not added, a read that returned it. */
  private final Map<Object, Call> unexpected = new LinkedHashMap<>();

  /** What happened to one element; reads count by their invocation. */
  static final class Element {
    private final Call add;

    /** The call by which it was known to be in the set: an acknowledged add, or a read. */
    private Call known;

    private Call acknowledgement;
    private Call lastPresent;
    private Call lastAbsent;

    private Element(Call add) {
      this.add = add;
    }

    private void known(Call call) {
      known = first(known, call);
    }

    private static Call first(Call one, Call other) {
      return one == null || other.returnIndex() < one.returnIndex() ? other : one;
    }

    /** Returns the add of the element; the first one, if there are several. */
    Call add() {
      return add;
    }

    boolean isKnown() {
      return known != null;
    }

    /** Returns the acknowledged add, or else the first read that returned the element. */
    Call shownBy() {
      return isAcknowledged() ? acknowledgement : known;
    }

    /** Returns the last read that misses it, or null. */
    Call missingFrom() {
      return lastAbsent;
    }

    boolean isAcknowledged() {
      return acknowledgement != null;
    }

    boolean isRead() {
      return lastPresent != null;
    }

    private boolean missedOnceKnown() {
      return known != null && lastAbsent != null && known.returnIndex() < lastAbsent.callIndex();
    }

    boolean isLost() {
      return missedOnceKnown()
          && (lastPresent == null || lastPresent.callIndex() < lastAbsent.callIndex());
    }

    /** Returns a read of another node that had it while the last read missed it. */
    Optional<Call> stillReturnedBy() {
      return Optional.ofNullable(lastPresent)
          .filter(read -> !Observed.who(read).equals(Observed.who(lastAbsent)))
          .filter(read -> read.returnIndex() > lastAbsent.callIndex());
    }

    /** Returns how long reads missed it after it was known, though it was there in the end. */
    long lateNanos() {
      return missedOnceKnown() && !isLost() ? lastAbsent.callTime() - known.returnTime() : 0;
    }
  }

  SetElements(List<Call> calls) {
    for (Call call : calls) {
      if (call.operation().f().equals("remove")) {
        throw new IllegalArgumentException(
            "set-full judges sets that only grow, not remove; --model set knows it");
      }
      if (ADDS.contains(call.operation().f()) && call.outcome() != Call.Outcome.FAIL) {
        Element element =
            elements.computeIfAbsent(call.operation().value(), value -> new Element(call));
        if (call.outcome() == Call.Outcome.OK) {
          element.known(call);
          element.acknowledgement = Element.first(element.acknowledgement, call);
        }
      } else if (call.operation().f().equals("read") && call.outcome() == Call.Outcome.OK) {
        if (call.result() != null && !(call.result() instanceof List)) {
          throw Wording.wrong(call, "the list of all elements");
        }
        reads.add(call);
      }
    }
    reads.forEach(this::followPresence);
    followAbsence();
  }

  /** Returns the elements of a read; Go and Clojure write none as null. */
  private static List<?> returned(Call read) {
    return read.result() == null ? List.of() : (List<?>) read.result();
  }

  private void followPresence(Call read) {
    Set<Object> once = new HashSet<>();
    for (Object value : returned(read)) {
      if (!once.add(value)) {
        twice.putIfAbsent(value, read);
      }
      Element element = elements.get(value);
      if (element == null || element.add.callIndex() > read.returnIndex()) {
        unexpected.putIfAbsent(value, read);
      } else {
        element.known(read);
        element.lastPresent = later(element.lastPresent, read);
      }
    }
  }

  private static Call later(Call one, Call other) {
    return one == null || one.callIndex() < other.callIndex() ? other : one;
  }

  /** The last read that misses an element is found first by looking from the end. */
  private void followAbsence() {
    List<Call> latestFirst = new ArrayList<>(reads);
    latestFirst.sort(Comparator.comparingLong(Call::callIndex).reversed());
    Map<Object, Element> open = new HashMap<>(elements);
    for (Call read : latestFirst) {
      Set<Object> there = new HashSet<>(returned(read));
      open.entrySet()
          .removeIf(entry -> {
            boolean misses =
                !there.contains(entry.getKey())
                    && entry.getValue().add.callIndex() < read.returnIndex();
            if (misses) {
              entry.getValue().lastAbsent = read;
            }
            return misses;
          });
    }
  }

  Iterable<Element> elements() {
    return elements.values();
  }

  boolean isReadAtAll() {
    return !reads.isEmpty();
  }

  Map<Object, Call> twice() {
    return twice;
  }

  Map<Object, Call> unexpected() {
    return unexpected;
  }
}
