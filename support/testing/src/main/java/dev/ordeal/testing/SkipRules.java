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
import org.junit.platform.engine.UniqueId;
import org.opentest4j.TestAbortedException;

/**
 * Decides which tests may be skipped. A test tagged {@code slow} runs only in Maven's profile
 * {@code slow}, or if it is named. One tagged {@code nightly} runs only with {@code
 * -Dordeal.nightly}, or in its {@link NightlyShare}. A test that lacks something aborts with a
 * reason; if {@code ORDEAL_ALLOWED_SKIPS} is set, it fails unless the reason has one of the phrases
 * listed there.
 */
public final class SkipRules
    implements ExecutionCondition,
        InvocationInterceptor,
        TestExecutionExceptionHandler,
        LifecycleMethodExecutionExceptionHandler {
  static final String SLOW = "tagged slow; -Pslow runs them";
  static final String OTHER_SHARE = "in another share of the nightly tests";

  static final String NIGHTLY_PROPERTY = "ordeal.nightly";

  private static final String NIGHTLY = "tagged nightly; .ci/nightly runs them";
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
    // Only Maven sets these to false, so all tests still run in an IDE.
    if (context.getTags().contains("slow")
        && isFalse(context, "ordeal.slow")
        && context.getConfigurationParameter("test").isEmpty()) {
      return ConditionEvaluationResult.disabled(SLOW);
    }
    Optional<NightlyShare> share =
        context.getConfigurationParameter(NightlyShare.PROPERTY).map(NightlyShare::parse);
    if (context.getTags().contains("nightly") && share.isPresent()) {
      return share.get().leavesOut(UniqueId.parse(context.getUniqueId()))
          ? ConditionEvaluationResult.disabled(OTHER_SHARE)
          : ConditionEvaluationResult.enabled("in this share");
    }
    return context.getTags().contains("nightly") && isFalse(context, NIGHTLY_PROPERTY)
        ? ConditionEvaluationResult.disabled(NIGHTLY)
        : ConditionEvaluationResult.enabled("quick, or asked for");
  }

  private static boolean isFalse(ExtensionContext context, String parameter) {
    return context.getConfigurationParameter(parameter).equals(Optional.of("false"));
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
