package dev.ordeal.testing;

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
import org.junit.platform.engine.UniqueId;
import org.opentest4j.TestAbortedException;

/**
 * Decides which tests may be skipped. A test tagged {@code slow} runs only in Maven's profile
 * {@code slow}, or if it is named. One tagged {@code nightly} runs only with {@code
 * -Dordeal.nightly}, or in its {@link NightlyShare}. A test that lacks something aborts through
 * {@link Needs}; if {@code ORDEAL_ALLOWED_SKIPS} is set, it fails unless that lists its {@link
 * Prerequisite}. Any other abort fails.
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
