package dev.ordeal.testing;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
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
 * Decides which tests may be skipped. A test of an {@link Area} runs only in Maven's profile {@code
 * slow}, or if it is named. A test with other tags and no area fails, since no level of the checks
 * would choose it. A test that lacks something aborts through {@link Needs}; if {@code
 * ORDEAL_ALLOWED_SKIPS} is set, it fails unless that lists its {@link Prerequisite}. Any other
 * abort fails.
 */
public final class SkipRules
    implements ExecutionCondition,
        InvocationInterceptor,
        TestExecutionExceptionHandler,
        LifecycleMethodExecutionExceptionHandler {
  static final String SLOW = "slow; .ci/full runs them";

  private static final String VARIABLE = "ORDEAL_ALLOWED_SKIPS";

  private final Set<Prerequisite> allowed;

  /** Follows the environment. */
  public SkipRules() {
    this.allowed =
        Optional.ofNullable(System.getenv(VARIABLE))
            .map(SkipRules::parse)
            .orElse(EnumSet.allOf(Prerequisite.class));
  }

  /** Allows skips for these prerequisites: names with commas between them, or {@code none}. */
  public SkipRules(String allowed) {
    this.allowed = parse(allowed);
  }

  private static Set<Prerequisite> parse(String names) {
    try {
      return Stream.of(names.split(",", -1))
          .map(String::strip)
          .filter(name -> !name.isEmpty() && !name.equals("none"))
          .map(Prerequisite::valueOf)
          .collect(Collectors.toSet());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "%s is '%s'; expected none, or some of %s"
              .formatted(VARIABLE, names, EnumSet.allOf(Prerequisite.class)),
          e);
    }
  }

  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
    boolean isSlow = !Collections.disjoint(context.getTags(), Area.tags());
    // Other classes are examples that a test runs, with a user's tags.
    boolean isOurs =
        context
            .getTestClass()
            .filter(type -> type.getNestHost().getName().endsWith("Tests"))
            .isPresent();
    if (isOurs && !isSlow && !context.getTags().isEmpty()) {
      throw new IllegalStateException(
          "a test with the tags %s belongs to no level: remove them, or add one of %s"
              .formatted(context.getTags(), Area.tags()));
    }
    // Only Maven sets this to false, so all tests still run in an IDE.
    return isSlow
            && context.getConfigurationParameter("ordeal.slow").equals(Optional.of("false"))
            && context.getConfigurationParameter("test").isEmpty()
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
    if (thrown instanceof MissingPrerequisite missing) {
      return allowed.contains(missing.prerequisite())
          ? thrown
          : new AssertionError(
              VARIABLE + " does not allow this skip: " + thrown.getMessage(), thrown);
    }
    // Inside a simulation, an assumption is part of an example that another test judges.
    boolean isSimulated =
        SkipRules.class.getClassLoader().getClass().getName().startsWith("dev.ordeal.simulator.");
    return thrown instanceof TestAbortedException && !isSimulated
        ? new AssertionError(
            "a test skips through Needs, which names its Prerequisite: " + thrown.getMessage(),
            thrown)
        : thrown;
  }
}
