package dev.ordeal.check.weaker;

import dev.ordeal.check.Budget;
import dev.ordeal.check.Checker;
import dev.ordeal.check.Engine;
import dev.ordeal.check.FailedCas;
import dev.ordeal.check.Findings;
import dev.ordeal.check.Linearizability;
import dev.ordeal.check.SucceededOperations;
import dev.ordeal.check.Verdict;
import dev.ordeal.check.calls.KeyCalls;
import dev.ordeal.history.Call;
import dev.ordeal.history.Calls;
import dev.ordeal.history.History;
import dev.ordeal.model.Model;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether there is one order of all operations that explains every result and keeps the
 * order of each client, whatever the times were (Lamport, How to Make a Multiprocessor Computer,
 * 1979).
 *
 * <p>A linearizable history has such an order. For others a search looks for one. It begins with
 * each key alone, because a key without an order refutes the whole history. Unlike with
 * linearizability, an order for each key is not enough.
 */
public final class SequentialConsistency implements Checker {
  private static final String NAME = "sequential";

  private final Model<?> model;
  private final FailedCas failedCas;

  /**
   * Checks against a model.
   *
   * @param failedCas how to interpret a failed cas
   */
  public SequentialConsistency(Model<?> model, FailedCas failedCas) {
    this.model = model;
    this.failedCas = failedCas;
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String description() {
    return "one order explains all results and keeps the order of each client";
  }

  @Override
  public Verdict check(History history, Budget budget) {
    return SucceededOperations.proven(decide(history, budget), history);
  }

  private Verdict decide(History history, Budget budget) {
    long begun = System.nanoTime();
    Budget half = new Budget(budget.time().dividedBy(2).plusNanos(1), budget.memoryBytes());
    boolean linearizable =
        new Linearizability(model, failedCas, Engine.AUTO).check(history, half)
            instanceof Verdict.Valid;
    long deadline = budget.deadline(begun);
    Calls all = history.calls();
    List<KeyCalls> keys = KeyCalls.partition(all, failedCas == FailedCas.OBSERVE);
    List<Call> calls = new ArrayList<>();
    keys.forEach(key -> calls.addAll(key.judged()));
    calls.sort(Comparator.comparingLong(Call::callIndex));
    OrderSearch<?> last = null;
    if (!linearizable) {
      List<List<Call>> parts = new ArrayList<>();
      keys.forEach(key -> parts.add(key.judged()));
      if (parts.size() != 1) {
        parts.add(calls);
      }
      for (List<Call> part : parts) {
        last = new OrderSearch<>(model, part, deadline, budget.memoryBytes());
        if (last.run() != OrderSearch.Result.FOUND) {
          break;
        }
      }
    }
    long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun);
    return verdict(
        last,
        Findings.of(NAME, calls.size(), all.countIndeterminate(), millis).observing(failedCas));
  }

  private static Verdict verdict(OrderSearch<?> last, Findings findings) {
    OrderSearch.Result result = last == null ? OrderSearch.Result.FOUND : last.result();
    return switch (result) {
      case FOUND ->
          new Verdict.Valid(
              "Sequentially consistent: one order of "
                  + findings.operations()
                  + " operations explains all results and keeps the order of each client."
                  + (last == null ? " The history is even linearizable." : ""),
              findings,
              List.of());
      case NONE -> new Verdict.Invalid(last.anomaly().headline(), findings, null, last.anomaly());
      case GAVE_UP ->
          new Verdict.Unknown(
              "No order was found in time; the best explains "
                  + last.explained()
                  + " of "
                  + findings.operations()
                  + " operations.",
              findings);
    };
  }
}
