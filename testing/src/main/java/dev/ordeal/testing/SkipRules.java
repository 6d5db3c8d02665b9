package dev.ordeal.testing;

import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/**
 * Decides which tests may be skipped. A test tagged {@code slow} runs only in Maven's profile
 * {@code slow}, or if it is named. A test that lacks something aborts with a reason; if {@code
 * ORDEAL_ALLOWED_SKIPS} is set, it fails unless the reason has one of the phrases listed there.
 */
public final class SkipRules
    implements ExecutionCondition,
        InvocationInterceptor,
        TestExecutionExceptionHandler,
        LifecycleMethodExecutionExceptionHandler {
  static final String SLOW = "tagged slow; -Pslow runs them";

  private static final String VARIABLE = "ORDEAL_ALLOWED_SKIPS";

  private final Optional<String> allowed;

  /** Follows the environment. */
  public SkipRules() {
    this.allowed = Optional.ofNullable(System.getenv(VARIABLE));
  }

  /** Allows the skips whose reason has one of these phrases, with commas between them. */
  public SkipRules(String allowed) {
    this.allowed = Optional.of(allowed);
  }

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    // Only Maven sets ordeal.slow to false, so slow tests still run in an IDE.
    boolean leftOut =
        context.getConfigurationParameter("ordeal.slow").equals(Optional.of("false"))
            && context.getConfigurationParameter("test").isEmpty();
    return leftOut && context.getTags().contains("slow")
        ? ConditionEvaluationResult.disabled(SLOW)
        : ConditionEvaluationResult.enabled("quick, or asked for");
  }

  @Override
  public void handleTestExecutionException(ExtensionContext context, Throwable thrown)
      throws Throwable {
    throw outcome(thrown);
  }

  @Override
  public void handleBeforeAllMethodExecutionException(ExtensionContext context, Throwable thrown)
      throws Throwable {
    throw outcome(thrown);
  }

  @Override
  public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable thrown)
      throws Throwable {
    throw outcome(thrown);
  }

  /** JUnit calls no exception handler for these. */
  @Override
  public void interceptDynamicTest(
      Invocation<Void> invocation, DynamicTestInvocationContext test, ExtensionContext context)
      throws Throwable {
    try {
      invocation.proceed();
    } catch (TestAbortedException e) {
      throw outcome(e);
    }
  }

  private Throwable outcome(Throwable thrown) {
    String reason = String.valueOf(thrown.getMessage());
    if (!(thrown instanceof TestAbortedException)
        || allowed.isEmpty()
        || Stream.of(allowed.get().split(",", -1))
            .anyMatch(phrase -> !phrase.isBlank() && reason.contains(phrase.strip()))) {
      return thrown;
    }
    return new AssertionError(VARIABLE + " does not allow this skip: " + reason, thrown);
  }
}
