package dev.ordeal.harness.junit;

import dev.ordeal.environments.docker.cluster.ImageFetcher;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.EngineExecutionListener;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.AbstractTestDescriptor;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.engine.support.hierarchical.EngineExecutionContext;
import org.junit.platform.engine.support.hierarchical.ExclusiveResource;
import org.junit.platform.engine.support.hierarchical.Node;

/** A simulation test that JUnit runs without an instance, set-up or extensions of its class. */
final class DetachedTest extends AbstractTestDescriptor implements Node<EngineExecutionContext> {
  /** Build tools report a test below a node for its class. */
  private static final class OfClass extends AbstractTestDescriptor
      implements Node<EngineExecutionContext> {
    private final String reportingName;

    OfClass(UniqueId id, TestDescriptor original) {
      super(id, original.getDisplayName(), original.getSource().orElseThrow());
      this.reportingName = original.getLegacyReportingName();
    }

    @Override
    public String getLegacyReportingName() {
      return reportingName;
    }

    @Override
    public Type getType() {
      return Type.CONTAINER;
    }

    @Override
    public ExecutionMode getExecutionMode() {
      return ExecutionMode.SAME_THREAD;
    }
  }

  private final TestDescriptor original;
  private final Optional<String> refusal;
  private final MethodSource method;
  private final Set<TestTag> tags;
  private final Set<ExclusiveResource> locks;
  private final List<Class<?>> classes;
  private final String reportingName;

  private DetachedTest(TestDescriptor original, Optional<String> refusal, List<Class<?>> classes) {
    super(original.getUniqueId(), original.getDisplayName(), original.getSource().orElseThrow());
    this.original = original;
    this.refusal = refusal;
    this.method = (MethodSource) original.getSource().orElseThrow();
    this.classes = classes;
    this.locks =
        withAncestors(original)
            .flatMap(each -> ((Node<?>) each).getExclusiveResources().stream())
            .collect(Collectors.toSet());
    this.tags = original.getTags();
    this.reportingName = original.getLegacyReportingName();
  }

  /** A nested class may be inherited, so only the tree knows the classes in which a test runs. */
  static List<Class<?>> classesAround(TestDescriptor test) {
    return withAncestors(test)
        .flatMap(each -> each.getSource().stream())
        .filter(ClassSource.class::isInstance)
        .<Class<?>>map(source -> ((ClassSource) source).getJavaClass())
        .toList();
  }

  private static Stream<TestDescriptor> withAncestors(TestDescriptor test) {
    return Stream.concat(
        Stream.of(test), test.getParent().stream().flatMap(DetachedTest::withAncestors));
  }

  /** Replaces a test of Jupiter. JUnit drops a class that has no tests left. */
  static void move(TestDescriptor test, TestDescriptor engine, Optional<String> refusal) {
    TestDescriptor type = test.getParent().orElseThrow();
    UniqueId id = type.getUniqueId().append("ordeal", "simulated");
    if (engine.findByUniqueId(id).isEmpty()) {
      engine.addChild(new OfClass(id, type));
    }
    engine
        .findByUniqueId(id)
        .orElseThrow()
        .addChild(new DetachedTest(test, refusal, classesAround(test)));
    test.removeFromHierarchy();
  }

  @Override
  public Type getType() {
    return mayRegisterTests() ? Type.CONTAINER : Type.TEST;
  }

  @Override
  public boolean mayRegisterTests() {
    return original.isContainer() && refusal.isEmpty();
  }

  @Override
  public Set<TestTag> getTags() {
    return tags;
  }

  @Override
  public String getLegacyReportingName() {
    return reportingName;
  }

  @Override
  public ExecutionMode getExecutionMode() {
    return ExecutionMode.SAME_THREAD;
  }

  @Override
  public Set<ExclusiveResource> getExclusiveResources() {
    // JUnit allows none for the tests of a template, which holds them itself.
    return getParent().orElse(null) instanceof DetachedTest ? Set.of() : locks;
  }

  @Override
  public SkipResult shouldBeSkipped(EngineExecutionContext engine) {
    return Stream.<AnnotatedElement>concat(classes.stream(), Stream.of(method.getJavaMethod()))
        .flatMap(element -> whyDisabled(element, engine).stream())
        .findFirst()
        .map(SkipResult::skip)
        .orElse(SkipResult.doNotSkip());
  }

  /** The extension of Testcontainers is a condition too, but one that starts a real container. */
  private Optional<String> whyDisabled(AnnotatedElement element, EngineExecutionContext engine) {
    if (Stream.of(element.getAnnotations())
            .anyMatch(each -> each.toString().contains("disabledWithoutDocker=true"))
        && !ImageFetcher.hasEngine()) {
      return Optional.of("disabledWithoutDocker is true and Docker is not available");
    }
    return AnnotationSupport.findAnnotation(element, Disabled.class)
        .map(Disabled::value)
        .or(() ->
            JunitFeatures.extensions(element)
                .filter(ExecutionCondition.class::isAssignableFrom)
                .filter(each -> !BeforeAllCallback.class.isAssignableFrom(each))
                .map(each -> (ExecutionCondition) ReflectionSupport.newInstance(each))
                .map(each -> each.evaluateExecutionCondition(context(element, engine)))
                .filter(ConditionEvaluationResult::isDisabled)
                .map(result -> result.getReason().orElse(""))
                .findFirst());
  }

  @Override
  public EngineExecutionContext execute(EngineExecutionContext engine, DynamicTestExecutor executor)
      throws Exception {
    if (refusal.isPresent()) {
      throw new ExtensionConfigurationException(refusal.get());
    }
    if (mayRegisterTests()) {
      executeInvocations(engine, executor);
    } else {
      SimulationExtension.search(context(method.getJavaMethod(), engine));
    }
    return engine;
  }

  /** Lets Jupiter work out the arguments of a template, and detaches each test that it makes. */
  @SuppressWarnings("unchecked") // The context is Jupiter's own.
  private void executeInvocations(EngineExecutionContext engine, DynamicTestExecutor executor)
      throws Exception {
    Node<EngineExecutionContext> template = (Node<EngineExecutionContext>) original;
    EngineExecutionContext prepared = template.prepare(engine);
    try {
      template.execute(
          prepared,
          new DynamicTestExecutor() {
            @Override
            public void execute(TestDescriptor invocation) {
              executor.execute(adopt(invocation));
            }

            @Override
            public Future<?> execute(TestDescriptor invocation, EngineExecutionListener listener) {
              return executor.execute(adopt(invocation), listener);
            }

            @Override
            public void awaitFinished() throws InterruptedException {
              executor.awaitFinished();
            }
          });
    } finally {
      template.cleanUp(prepared);
    }
  }

  private DetachedTest adopt(TestDescriptor invocation) {
    DetachedTest test = new DetachedTest(invocation, Optional.empty(), classes);
    test.setParent(this);
    return test;
  }

  /**
   * Returns the engine's context, told of this test. A proxy fits each version of the interface.
   */
  private ExtensionContext context(AnnotatedElement element, EngineExecutionContext engine) {
    Object root =
        ReflectionSupport.invokeMethod(
            ReflectionSupport.findMethod(engine.getClass(), "getExtensionContext").orElseThrow(),
            engine);
    InvocationHandler answers =
        (proxy, called, arguments) ->
            switch (called.getName()) {
              case "getUniqueId" -> getUniqueId().toString();
              case "getDisplayName" -> getDisplayName();
              case "getParent" ->
                  Optional.of(parentContext(element, engine).orElse((ExtensionContext) root));
              case "getElement" -> Optional.of(element);
              case "getTestClass" ->
                  Optional.of(element instanceof Class<?> ? element : method.getJavaClass());
              case "getTestMethod" -> Optional.of(method.getJavaMethod());
              default ->
                  called.isDefault()
                      ? InvocationHandler.invokeDefault(proxy, called, arguments)
                      : ReflectionSupport.invokeMethod(called, root, arguments);
            };
    return (ExtensionContext)
        Proxy.newProxyInstance(
            ExtensionContext.class.getClassLoader(),
            new Class<?>[] {ExtensionContext.class},
            answers);
  }

  private Optional<ExtensionContext> parentContext(
      AnnotatedElement element, EngineExecutionContext engine) {
    int next = element instanceof Class<?> type ? classes.lastIndexOf(type) + 1 : 0;
    return classes.stream().skip(next).findFirst().map(type -> context(type, engine));
  }
}
