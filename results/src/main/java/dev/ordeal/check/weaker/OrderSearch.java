package dev.ordeal.check.weaker;

import dev.ordeal.check.anomaly.Anomaly;
import dev.ordeal.check.explain.CallWords;
import dev.ordeal.history.Call;
import dev.ordeal.model.Action;
import dev.ordeal.model.Model;
import dev.ordeal.model.Next;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Searches for an order of calls that keeps the order of each process and that the model explains.
 *
 * <p>This is a depth-first search. A configuration is how far each process has come and what the
 * objects hold. An operation that changes nothing is taken as soon as it is possible, because it
 * cannot prevent another one. Other operations are tried in the order of their invocation.
 */
final class OrderSearch<S> {
  private static final int CLOCK = 1 << 10;
  private static final int BYTES = 150;

  /** How a search ends. */
  enum Result {
    FOUND,
    NONE,
    GAVE_UP
  }

  private final Model<S> model;
  private final List<List<Call>> processes;

  /** The action of each call, by process. */
  private final List<List<Action>> actions = new ArrayList<>();

  /** The number of each call's key, by process. */
  private final List<int[]> keyOf = new ArrayList<>();

  /** The process that each process's client was before, or -1. */
  private final int[] before;

  /** How many calls of each process are known to have taken effect. */
  private final int[] known;

  private final long deadline;
  private final long mostConfigurations;
  private final int[] done;
  private final List<S> states;
  private final Set<List<Object>> seen = new HashSet<>();
  private final List<Step<S>> path = new ArrayList<>();
  private int required;
  private int best = -1;
  private Call stuck;
  private String refusal;
  private Result result;

  /** A call in the order: its process, and what its object held before. */
  private record Step<S>(int process, S before) {}

  OrderSearch(Model<S> model, List<Call> calls, long deadline, long memoryBytes) {
    this.model = model;
    this.deadline = deadline;
    Map<Integer, List<Call>> byProcess = new LinkedHashMap<>();
    for (Call call : calls) {
      byProcess.computeIfAbsent(call.process(), process -> new ArrayList<>()).add(call);
      required += call.indeterminate() ? 0 : 1;
    }
    processes = new ArrayList<>(byProcess.values());
    Map<String, Integer> keys = new HashMap<>();
    for (List<Call> process : processes) {
      actions.add(process.stream().map(model::action).toList());
      keyOf.add(
          process.stream()
              .mapToInt(call -> keys.computeIfAbsent(call.operation().key(), k -> keys.size()))
              .toArray());
    }
    done = new int[processes.size()];
    before = new int[processes.size()];
    known = new int[processes.size()];
    followClients();
    states = new ArrayList<>();
    for (int key = 0; key < keys.size(); key++) {
      states.add(model.initial());
    }
    mostConfigurations = memoryBytes / (BYTES + 8L * (processes.size() + keys.size()));
  }

  /**
   * Links the processes of each client. A client gets a new process after a call of unknown
   * outcome, but still runs its calls one after the other.
   */
  private void followClients() {
    Map<Integer, Integer> last = new HashMap<>();
    for (int process = 0; process < processes.size(); process++) {
      List<Call> calls = processes.get(process);
      known[process] = (int) calls.stream().filter(call -> !call.indeterminate()).count();
      int earlier = last.getOrDefault(calls.get(0).client(), -1);
      boolean follows =
          earlier >= 0
              && processes.get(earlier).get(known[earlier] - 1).returnIndex()
                  < calls.get(0).callIndex();
      before[process] = follows ? earlier : -1;
      if (known[process] > 0) {
        last.put(calls.get(0).client(), process);
      }
    }
  }

  /** Searches, and returns how that ended. */
  Result run() {
    result = search();
    return result;
  }

  private Result search() {
    // The processes to try next at each step of the path and at its end, in this order.
    List<int[]> choices = new ArrayList<>();
    List<Integer> tried = new ArrayList<>();
    choices.add(enter());
    tried.add(0);
    long count = 0;
    while (!choices.isEmpty()) {
      if (++count % CLOCK == 0 && (System.nanoTime() > deadline || Thread.interrupted())) {
        return Result.GAVE_UP;
      }
      if (seen.size() > mostConfigurations) {
        return Result.GAVE_UP;
      }
      int depth = choices.size() - 1;
      int[] here = choices.get(depth);
      if (here == null) {
        return Result.FOUND;
      }
      int next = tried.get(depth);
      if (next == here.length) {
        choices.remove(depth);
        tried.remove(/* index */ depth);
        if (!path.isEmpty()) {
          undo();
        }
      } else {
        tried.set(depth, next + 1);
        if (take(here[next])) {
          choices.add(enter());
          tried.add(0);
        }
      }
    }
    return Result.NONE;
  }

  /**
   * Returns the processes whose next call can be tried here, none if that was done before, or null
   * if all calls are explained.
   */
  private int[] enter() {
    int explained = 0;
    boolean complete = true;
    for (int process = 0; process < done.length; process++) {
      Call next = next(process);
      explained += done[process];
      complete &= next == null || next.indeterminate();
    }
    if (complete) {
      return null;
    }
    note(explained);
    List<Object> configuration = new ArrayList<>(states);
    for (int each : done) {
      configuration.add(each);
    }
    if (!seen.add(configuration)) {
      return new int[0];
    }
    List<Integer> open = new ArrayList<>();
    for (int process = 0; process < done.length; process++) {
      if (next(process) != null) {
        Action action = actions.get(process).get(done[process]);
        if (model.observes(action) && step(process).possible()) {
          return new int[] {process};
        }
        open.add(process);
      }
    }
    open.sort((one, other) -> Long.compare(next(one).callIndex(), next(other).callIndex()));
    return open.stream().mapToInt(Integer::intValue).toArray();
  }

  /**
   * Remembers the first call that cannot come next, if this order explains more calls than any
   * before.
   */
  private void note(int explained) {
    if (explained <= best) {
      return;
    }
    Call first = null;
    String why = null;
    for (int process = 0; process < done.length; process++) {
      Call next = next(process);
      if (next != null && !next.indeterminate() && !step(process).possible()) {
        boolean earlier = first == null || next.callIndex() < first.callIndex();
        why = earlier ? step(process).refusal() : why;
        first = earlier ? next : first;
      }
    }
    if (first != null) {
      best = explained;
      stuck = first;
      refusal = why;
    }
  }

  private Call next(int process) {
    List<Call> calls = processes.get(process);
    if (before[process] >= 0 && done[before[process]] < known[before[process]]) {
      return null;
    }
    return done[process] == calls.size() ? null : calls.get(done[process]);
  }

  private Next<S> step(int process) {
    int key = keyOf.get(process)[done[process]];
    return model.step(states.get(key), actions.get(process).get(done[process]));
  }

  private boolean take(int process) {
    Next<S> next = step(process);
    if (!next.possible()) {
      return false;
    }
    int key = keyOf.get(process)[done[process]];
    path.add(new Step<>(process, states.get(key)));
    states.set(key, next.state());
    done[process]++;
    return true;
  }

  private void undo() {
    Step<S> last = path.remove(path.size() - 1);
    done[last.process()]--;
    states.set(keyOf.get(last.process())[done[last.process()]], last.before());
  }

  Result result() {
    return result;
  }

  /** Returns how many calls the best order explains. */
  int explained() {
    return Math.max(0, best);
  }

  /** Says what the best order cannot explain. */
  Anomaly anomaly() {
    return Anomaly.of(
        "not sequentially consistent",
        "no order of the "
            + required
            + " operations explains all results and keeps the order of each client; the best one"
            + " ends where "
            + CallWords.subject(stuck.operation().key(), stuck).replaceFirst("^Key", "on key")
            + ", but "
            + refusal,
        new Anomaly.Involved("wrong", stuck));
  }
}
