package dev.ordeal.check.anomaly;

import dev.ordeal.check.anomaly.Anomaly.Involved;
import dev.ordeal.check.explain.Phrases;
import dev.ordeal.history.Call;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Names what is wrong with a look into a set: an element that is missing, or there for no reason.
 */
final class SetAnomalies {
  private final Wrong wrong;
  private final Call look;

  /** The adds and removes of each element, and the look itself. */
  private final Map<Object, List<Access>> byElement = new LinkedHashMap<>();

  SetAnomalies(Wrong wrong) {
    this.wrong = wrong;
    this.look = wrong.call();
    for (Call call : wrong.key().judged()) {
      String f = call.operation().f();
      if (f.equals("add") || f.equals("remove")) {
        byElement
            .computeIfAbsent(call.operation().value(), element -> new ArrayList<>())
            .add(Access.write(call, f.equals("add")));
      }
    }
  }

  /** Returns the anomaly, or null if the recorded operations prove none that has a name. */
  Anomaly find() {
    if (look.operation().f().equals("contains") && look.result() instanceof Boolean there) {
      return of(look.operation().value(), there);
    }
    Object returned =
        look.result() == null && look.operation().f().equals("read")
            ? new ArrayList<>()
            : look.result();
    if (!(returned instanceof List<?> elements)) {
      return null;
    }
    for (Object element : elements) {
      Anomaly anomaly = of(element, true);
      if (anomaly != null) {
        return anomaly;
      }
    }
    Set<Object> there = new HashSet<>(elements);
    for (Object element : byElement.keySet()) {
      Anomaly anomaly = there.contains(element) ? null : of(element, false);
      if (anomaly != null) {
        return anomaly;
      }
    }
    return null;
  }

  private Anomaly of(Object element, boolean there) {
    List<Access> accesses = byElement.getOrDefault(element, List.of());
    ValueHistory history = new ValueHistory(false, accesses, look);
    if (history.isUnwritten(there)) {
      return Unwritten.of(
          wrong.seeing(saw(element, there)),
          Insertion.ADD,
          element,
          failedAdds(element),
          history.laterWrite(there));
    }
    Access change = history.replacementOf(there);
    if (change == null) {
      return null;
    }
    ValueHistory.Lost lost =
        there ? null : new ValueHistory(false, withLooks(element), look).lost();
    if (lost != null) {
      return lost(element, lost);
    }
    return Anomaly.of(
        "stale read",
        saw(element, there)
            + " "
            + Phrases.at(look)
            + ", "
            + Phrases.after(change.call(), look)
            + " it had been "
            + (there ? "removed" : "added"),
        new Involved("wrong", look),
        new Involved(there ? "removed" : "missing", change.call()));
  }

  /** Returns the adds and removes of an element, and what each look at the set said of it. */
  private List<Access> withLooks(Object element) {
    List<Access> accesses = new ArrayList<>(byElement.get(element));
    for (Call call : wrong.key().judged()) {
      boolean ok = call.outcome() == Call.Outcome.OK;
      if (ok && call.result() instanceof List<?> elements) {
        accesses.add(Access.read(call, elements.contains(element)));
      } else if (ok && call.operation().f().equals("contains")) {
        if (Objects.equals(element, call.operation().value())) {
          accesses.add(Access.read(call, call.result()));
        }
      }
    }
    return accesses;
  }

  private Anomaly lost(Object element, ValueHistory.Lost lost) {
    Call add = lost.write().call();
    return Anomaly.of(
        "lost element",
        Observed.who(add)
            + " acknowledged that "
            + Observed.value(element)
            + " was added to "
            + Observed.object(add, wrong.noun())
            + " "
            + Phrases.at(add)
            + ", but none of the "
            + lost.reads()
            + " later reads returned it",
        new Involved("lost", add),
        new Involved("wrong", look));
  }

  private String saw(Object element, boolean there) {
    return Observed.who(look)
        + " returned "
        + Observed.object(look, wrong.noun())
        + (there ? " with " : " without ")
        + Observed.value(element);
  }

  private List<Call> failedAdds(Object element) {
    List<Call> adds = new ArrayList<>();
    for (Call add : wrong.key().failed()) {
      if (add.operation().f().equals("add")
          && add.callIndex() < look.returnIndex()
          && Objects.equals(element, add.operation().value())) {
        adds.add(add);
      }
    }
    return adds;
  }
}
