package dev.ordeal.harness.assertj;

import dev.ordeal.check.Verdict;
import java.util.Optional;

/** Finds the verdict on linearizability, also within the verdict of several checkers. */
final class Linearized {
  static final String CHECKER = "linearizability";

  private Linearized() {}

  static Optional<Verdict> find(Verdict verdict) {
    if (CHECKER.equals(verdict.findings().checker())) {
      return Optional.of(verdict);
    }
    return verdict.findings().parts().stream().flatMap(part -> find(part).stream()).findFirst();
  }
}
