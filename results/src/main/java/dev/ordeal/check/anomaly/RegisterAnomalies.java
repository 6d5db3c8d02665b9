package dev.ordeal.check.anomaly;

import dev.ordeal.check.anomaly.Anomaly.Involved;
import dev.ordeal.check.explain.Phrases;
import dev.ordeal.history.Call;
import dev.ordeal.history.Calls;
import dev.ordeal.model.Action;
import dev.ordeal.model.Model;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Names what is wrong with a read or cas of a register, or of a key that is only put and got. */
final class RegisterAnomalies {
  private final Model<?> model;
  private final Wrong wrong;
  private final Call call;
  private final ValueHistory history;

  RegisterAnomalies(Model<?> model, Wrong wrong) {
    this.model = model;
    this.wrong = wrong;
    this.call = wrong.call();
    List<Access> accesses = new ArrayList<>();
    for (Call judged : wrong.key().judged()) {
      Access access = access(judged);
      if (access != null) {
        accesses.add(access);
      }
    }
    history = new ValueHistory(model.initial(), accesses, call);
  }

  /** Returns what a call found and left; null if that is not known, or nothing. */
  private Access access(Call judged) {
    Action action = model.action(judged);
    return switch (action.f()) {
      case "read", "get" -> action.known() ? Access.read(judged, action.result()) : null;
      case "write", "put" -> Access.write(judged, action.argument());
      case "delete" -> Access.write(judged, null);
      case "cas" -> cas(judged, action);
      default -> throw new IllegalArgumentException("a register has no " + action.f());
    };
  }

  private static Access cas(Call judged, Action action) {
    if (action.outcome() == Call.Outcome.FAIL) {
      return null;
    }
    List<?> pair = (List<?>) action.argument();
    boolean writes = !Objects.equals(pair.get(0), pair.get(1));
    return new Access(judged, action.known(), pair.get(0), writes, writes ? pair.get(1) : null);
  }

  /** Returns the anomaly, or null if the recorded operations prove none that has a name. */
  Anomaly find() {
    Access access = access(call);
    if (access == null || !access.finds()) {
      return null;
    }
    Object value = access.found();
    if (history.isUnwritten(value)) {
      return Unwritten.of(
          wrong, Insertion.WRITE, value, failedWritesOf(value), history.laterWrite(value));
    }
    if (access.leaves()) {
      Anomaly lostUpdate = lostUpdate(value);
      return lostUpdate == null ? stale("stale compare-and-set", value) : lostUpdate;
    }
    ValueHistory.Lost lost = history.lost();
    if (lost == null) {
      return stale("stale read", value);
    }
    return lost.write().left() == null ? stale("lost deletion", value) : lostWrite(lost);
  }

  private List<Call> failedWritesOf(Object value) {
    List<Call> writes = new ArrayList<>();
    Calls failed = wrong.key().failed();
    for (Call write : failed) {
      if (write.callIndex() < call.returnIndex() && wouldWrite(write, value)) {
        writes.add(write);
      }
    }
    return writes;
  }

  private static boolean wouldWrite(Call failed, Object value) {
    Object argument = failed.operation().value();
    return switch (failed.operation().f()) {
      case "write", "put" -> Objects.equals(argument, value);
      case "cas" -> argument instanceof List<?> pair && Objects.equals(pair.get(1), value);
      default -> false;
    };
  }

  private Anomaly lostUpdate(Object value) {
    Access other = history.isUnique(value) ? history.otherReplacementOf(value) : null;
    if (other == null) {
      return null;
    }
    return Anomaly.of(
        "lost update",
        "two compare-and-sets replaced the same value "
            + Observed.value(value)
            + (call.operation().key() == null ? "" : " of " + Observed.object(call, wrong.noun()))
            + ": "
            + wrote(other.call())
            + " and "
            + wrote(call),
        new Involved("first update", other.call()),
        new Involved("second update", call));
  }

  private String wrote(Call cas) {
    Object written = ((List<?>) cas.operation().value()).get(1);
    return Observed.who(cas) + " wrote " + Observed.value(written) + " " + Phrases.at(cas);
  }

  private Anomaly lostWrite(ValueHistory.Lost lost) {
    Call write = lost.write().call();
    String value = Observed.value(lost.write().left());
    return Anomaly.of(
        "lost write",
        Observed.who(write)
            + " acknowledged "
            + (write.operation().key() == null
                ? ""
                : Observed.named(write.operation().key()) + " = ")
            + value
            + " "
            + Phrases.at(write)
            + ", but none of the "
            + lost.reads()
            + " later reads returned "
            + value
            + " and nothing overwrote it",
        new Involved("lost", write),
        new Involved("wrong", call));
  }

  private Anomaly stale(String kind, Object value) {
    Access replacement = history.replacementOf(value);
    if (replacement == null) {
      return null;
    }
    return Anomaly.of(
        kind,
        wrong.observed()
            + ", "
            + Phrases.after(replacement.call(), call)
            + " "
            + replaced(value, replacement),
        new Involved("wrong", call),
        new Involved(replacement.leaves() ? "newer write" : "newer read", replacement.call()));
  }

  private String replaced(Object value, Access replacement) {
    Object newer = replacement.leaves() ? replacement.left() : replacement.found();
    boolean deleted = newer == null;
    if (!replacement.leaves()) {
      return Observed.who(replacement.call())
          + (deleted
              ? " had found it empty"
              : " had returned the newer value " + Observed.value(newer));
    }
    if (deleted) {
      return "it had been deleted";
    }
    return value != null && history.isReplacedBy(value, replacement)
        ? Observed.value(value) + " had been overwritten by " + Observed.value(newer)
        : (value == null ? "" : "the newer value ") + Observed.value(newer) + " had been written";
  }
}
