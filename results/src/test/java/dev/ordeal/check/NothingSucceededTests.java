package dev.ordeal.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.check.invariant.Invariants;
import dev.ordeal.check.transaction.TransactionChecker;
import dev.ordeal.check.weaker.SequentialConsistency;
import dev.ordeal.check.weaker.Staleness;
import dev.ordeal.history.Event;
import dev.ordeal.history.EventType;
import dev.ordeal.history.History;
import dev.ordeal.history.Operation;
import dev.ordeal.model.CasRegister;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** If no operation succeeded, no checker finds the history valid, however it is called. */
class NothingSucceededTests {
  private static final CasRegister MODEL = new CasRegister();
  private static final Linearizability LINEARIZABILITY = new Linearizability(MODEL);

  @Test
  void no_checker_finds_an_empty_history_valid() {
    List<Checker> checkers = new ArrayList<>(ofRegisters());
    checkers.add(new TransactionChecker());
    Invariants.names().forEach(name -> checkers.add(Invariants.named(name)));

    for (Checker checker : checkers) {
      assertThat(checker.check(new History(List.of()), Budget.DEFAULT).status())
          .as(checker.name())
          .isEqualTo(Verdict.Status.UNKNOWN);
    }
  }

  @Test
  void the_verdict_says_what_the_operations_failed_with() {
    Operation write = new Operation("write", "x", 1);
    History history =
        new History(
            List.of(
                new Event(0, 0, 0, EventType.INVOKE, write, "n1", null),
                new Event(1, 1, 0, EventType.INFO, write, "n1", "timeout")));

    for (Checker checker : ofRegisters()) {
      Verdict verdict = checker.check(history, Budget.DEFAULT);

      assertThat(verdict.status()).as(checker.name()).isEqualTo(Verdict.Status.UNKNOWN);
      assertThat(verdict.reason()).contains("Most failed with: timeout");
    }
    assertThat(LINEARIZABILITY.checkGroups(List.of(history.calls()), Budget.DEFAULT).status())
        .isEqualTo(Verdict.Status.UNKNOWN);
  }

  private static List<Checker> ofRegisters() {
    return List.of(
        LINEARIZABILITY,
        new SequentialConsistency(MODEL, FailedCas.IGNORE),
        new Staleness(MODEL, FailedCas.IGNORE, null),
        new Composition(List.of(LINEARIZABILITY)));
  }
}
