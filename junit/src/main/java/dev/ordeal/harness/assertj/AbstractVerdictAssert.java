package dev.ordeal.harness.assertj;

import dev.ordeal.check.Verdict;
import java.util.Optional;
import org.assertj.core.api.AbstractAssert;

/**
 * Assertions about a verdict, for verdicts alone and for results of trials.
 *
 * @param <S> the type of the assertion itself
 * @param <A> the type of the object that has the verdict
 */
public abstract class AbstractVerdictAssert<S extends AbstractVerdictAssert<S, A>, A>
    extends AbstractAssert<S, A> {

  AbstractVerdictAssert(A actual, Class<S> self) {
    super(actual, self);
  }

  /** Returns the verdict, never null. */
  abstract Verdict verdict();

  /** Describes the verdict for failure messages. */
  abstract String account();

  /**
   * Verifies that the checker proved the history correct.
   *
   * <pre>{@code
   * assertThat(new Verdict.Valid("Linearizable: 9 operations on 1 key.")).isValid(); // passes
   * assertThat(new Verdict.Unknown("out of time")).isValid(); // fails
   * }</pre>
   */
  public S isValid() {
    return has(Verdict.Status.VALID);
  }

  /**
   * Verifies that the checker proved a violation.
   *
   * <pre>{@code
   * assertThat(new Verdict.Invalid("Not linearizable.")).isInvalid(); // passes
   * assertThat(new Verdict.Unknown("out of time")).isInvalid(); // fails: nothing was proven
   * }</pre>
   */
  public S isInvalid() {
    return has(Verdict.Status.INVALID);
  }

  /**
   * Verifies that the checker gave up.
   *
   * <pre>{@code
   * assertThat(new Verdict.Unknown("out of time")).isUnknown(); // passes
   * assertThat(new Verdict.Valid("Linearizable.")).isUnknown(); // fails
   * }</pre>
   */
  public S isUnknown() {
    return has(Verdict.Status.UNKNOWN);
  }

  /**
   * Verifies that the checker gave up, and that the reason contains this text.
   *
   * <pre>{@code
   * assertThat(new Verdict.Unknown("out of time")).isUnknownBecause("time"); // passes
   * assertThat(new Verdict.Unknown("out of time")).isUnknownBecause("memory"); // fails
   * }</pre>
   */
  public S isUnknownBecause(String words) {
    return isUnknown().hasReasonContaining(words);
  }

  /**
   * Verifies that the reason of the verdict, or the explanation of its counterexample, contains
   * this text.
   *
   * <pre>{@code
   * assertThat(new Verdict.Invalid("Key k0: read 4")).hasReasonContaining("k0"); // passes
   * assertThat(new Verdict.Invalid("Key k0: read 4")).hasReasonContaining("k1"); // fails
   * }</pre>
   */
  public S hasReasonContaining(String words) {
    isNotNull();
    boolean isExplained =
        verdict() instanceof Verdict.Invalid invalid
            && invalid.counterexample() != null
            && invalid.counterexample().words().contains(words);
    if (!isExplained && !verdict().reason().contains(words)) {
      throw assertionError(ShouldHaveReason.shouldHaveReason(words, account()));
    }
    return myself;
  }

  /**
   * Verifies that the history was proven linearizable. A valid verdict of a checker for a weaker
   * property does not pass.
   *
   * <pre>{@code
   * assertThat(new Linearizability(new Register()).check(history, Budget.DEFAULT)).isLinearizable();
   * }</pre>
   */
  public S isLinearizable() {
    isValid();
    linearizability();
    return myself;
  }

  /**
   * Verifies that the history was proven not linearizable. An invalid verdict for another reason,
   * such as a violated invariant of the target, does not pass.
   */
  public S isNotLinearizable() {
    isInvalid();
    if (linearizability().status() != Verdict.Status.INVALID) {
      throw assertionError(ShouldBeOfLinearizability.shouldNotBeLinearizable(account()));
    }
    return myself;
  }

  /** Verifies that the target violated one of its own invariants, such as {@code I05}. */
  public S violatesInvariant(String name) {
    return isInvalid().hasReasonContaining("Invariant violated (" + name + ")");
  }

  private Verdict linearizability() {
    Optional<Verdict> judged = Linearized.find(verdict());
    if (judged.isEmpty()) {
      throw assertionError(
          ShouldBeOfLinearizability.shouldBeOfLinearizability(
              verdict().findings().checker(), account()));
    }
    return judged.get();
  }

  private S has(Verdict.Status wanted) {
    isNotNull();
    if (verdict().status() != wanted) {
      throw assertionError(ShouldHaveStatus.shouldHaveStatus(wanted, account()));
    }
    return myself;
  }
}
