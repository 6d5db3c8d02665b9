package dev.ordeal.harness.junit;

import dev.ordeal.check.Verdict;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialResult;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.AssertionFailedError;

/**
 * Provides the trial of a test and checks the verdicts afterwards.
 *
 * <p>The test is a template, because a plain test cannot be a parameterized one as well. Without
 * such an annotation it runs once.
 */
final class TrialExtension
    implements ParameterResolver,
        AfterTestExecutionCallback,
        TestTemplateInvocationContextProvider {
  private static final Namespace NAMESPACE = Namespace.create(TrialExtension.class);

  @Override
  public boolean supportsTestTemplate(ExtensionContext test) {
    return runsOnce(test);
  }

  /** Returns whether no other annotation says how often the test runs, and with what. */
  static boolean runsOnce(ExtensionContext test) {
    return !isTemplate(test.getRequiredTestMethod(), new HashSet<>());
  }

  /** Looks for such annotations, also on annotations of the user. */
  private static boolean isTemplate(AnnotatedElement element, Set<Class<?>> seen) {
    return Stream.of(element.getAnnotations())
        .map(Annotation::annotationType)
        .filter(type -> type != OrdealTrial.class && seen.add(type))
        .anyMatch(type -> type == TestTemplate.class || isTemplate(type, seen));
  }

  @Override
  public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(
      ExtensionContext test) {
    return Stream.of(new Once(test.getDisplayName()));
  }

  /** The only run of a test without arguments. */
  private record Once(String name) implements TestTemplateInvocationContext {
    @Override
    public String getDisplayName(int invocationIndex) {
      return name;
    }
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext test) {
    return parameter.getParameter().getType() == Trial.class;
  }

  @Override
  public Trial resolveParameter(ParameterContext parameter, ExtensionContext test) {
    // Shared by the test and its set-up methods, so that all their trials are checked.
    ExtensionContext.Store store = test.getStore(NAMESPACE);
    if (store.get(test.getUniqueId()) == null) { // JUnit 5 and 6 share no method for this.
      store.put(test.getUniqueId(), new TestRun(test));
    }
    TestRun run = store.get(test.getUniqueId(), TestRun.class);
    Trial trial =
        Trial.named(run.trialName()).rerunBy(run::command).listener(run).store(run.store());
    return test.getConfigurationParameter(Trial.SEED_PROPERTY)
        .map(seed -> trial.seed(number(seed)))
        .orElse(trial);
  }

  private static long number(String seed) {
    try {
      return Long.parseLong(seed.strip());
    } catch (NumberFormatException e) {
      throw new ParameterResolutionException(
          Trial.SEED_PROPERTY + " must be a whole number, not '" + seed + "'", e);
    }
  }

  @Override
  public void afterTestExecution(ExtensionContext test) {
    if (test.getExecutionException().isPresent()) {
      return;
    }
    TestRun run = test.getStore(NAMESPACE).get(test.getUniqueId(), TestRun.class);
    List<TrialResult> results = run == null ? List.of() : run.results();
    if (results.isEmpty()) {
      throw new AssertionFailedError(
          "the test ran no trial: add a parameter of type Trial, choose its target and run it");
    }
    Verdict.Status expected = expected(test);
    for (TrialResult result : results) {
      if (result.verdict().status() != expected) {
        throw new AssertionFailedError(
            "Expecting the verdict to be " + expected.word() + ", but it is\n" + result.account());
      }
    }
  }

  private static Verdict.Status expected(ExtensionContext test) {
    return AnnotationSupport.findAnnotation(test.getRequiredTestMethod(), OrdealTrial.class)
        .map(OrdealTrial::verdict)
        .orElse(Verdict.Status.VALID);
  }
}
