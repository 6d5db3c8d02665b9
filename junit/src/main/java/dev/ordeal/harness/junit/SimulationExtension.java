package dev.ordeal.harness.junit;

import dev.ordeal.harness.world.World;
import dev.ordeal.junit.world.TestMethod;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.ReflectionSupport;
import org.opentest4j.TestAbortedException;

/**
 * Starts the search of a {@link SimulationTest}, in place of JUnit's own call. A copy of this class
 * inside the simulation lets the test run.
 */
final class SimulationExtension
    implements InvocationInterceptor,
        ParameterResolver,
        ExecutionCondition,
        AfterTestExecutionCallback {
  private static final ExtensionContext.Namespace SEARCHED =
      ExtensionContext.Namespace.create(SimulationExtension.class, "searched");

  private static Optional<World> inside = Optional.empty();
  private static boolean hasRunBody;

  static void enter(World world) {
    inside = Optional.of(world);
  }

  static Optional<World> world() {
    return inside;
  }

  static boolean hasRunBody() {
    return hasRunBody;
  }

  /** JUnit finds a parameterized test twice, since the annotation is a {@code Test} too. */
  @Override
  public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext test) {
    return test.getUniqueId().contains("/[method:")
            && JunitFeatures.isTemplate(test.getRequiredTestMethod())
        ? ConditionEvaluationResult.disabled("it runs with its arguments")
        : ConditionEvaluationResult.enabled("a simulation test");
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext test) {
    return inside.isEmpty() && parameter.getParameter().getType() == World.class;
  }

  /** Returns null outside the simulation, where no method that takes a world runs. */
  @Override
  public World resolveParameter(ParameterContext parameter, ExtensionContext test) {
    return null;
  }

  @Override
  public void interceptBeforeEachMethod(
      Invocation<Void> call, ReflectiveInvocationContext<Method> method, ExtensionContext test)
      throws Throwable {
    if (inside.isPresent()) {
      proceedUnderFaults(call);
    } else {
      call.skip();
    }
  }

  @Override
  public void interceptAfterEachMethod(
      Invocation<Void> call, ReflectiveInvocationContext<Method> method, ExtensionContext test)
      throws Throwable {
    if (inside.isPresent()) {
      call.proceed();
    } else {
      call.skip();
    }
  }

  @Override
  public void interceptTestTemplateMethod(
      Invocation<Void> call, ReflectiveInvocationContext<Method> method, ExtensionContext test)
      throws Throwable {
    interceptTestMethod(call, method, test);
  }

  @Override
  public void interceptTestMethod(
      Invocation<Void> call, ReflectiveInvocationContext<Method> method, ExtensionContext test)
      throws Throwable {
    if (inside.isPresent()) {
      hasRunBody = true;
      proceedUnderFaults(call);
      TestMethod.endBody(inside.get());
    } else {
      call.skip();
      test.getStore(SEARCHED).put(test.getUniqueId(), true);
      search(test);
    }
  }

  /** An interceptor that comes before this one may never pass the call on. */
  @Override
  public void afterTestExecution(ExtensionContext test) {
    boolean wasCalled =
        inside.isPresent() ? hasRunBody : test.getStore(SEARCHED).get(test.getUniqueId()) != null;
    if (!wasCalled
        && test.getExecutionException().filter(TestAbortedException.class::isInstance).isEmpty()) {
      throw new ExtensionConfigurationException(
          test.getRequiredTestMethod().getName()
              + " was not simulated, since another extension took its call over: remove that extension, or keep this test a plain @Test.");
    }
  }

  private static void proceedUnderFaults(Invocation<Void> call) throws Throwable {
    try {
      call.proceed();
    } catch (Exception e) {
      TestMethod.abortBody(inside.orElseThrow(), e);
      throw e;
    }
  }

  @SuppressWarnings("unchecked") // Another loader's copy shares only this interface.
  static void search(ExtensionContext test) throws ReflectiveOperationException {
    MachineCheck.run(test);
    ClassLoader usual = Thread.currentThread().getContextClassLoader();
    ClassLoader loader = OwnLibraries.loader();
    Thread.currentThread().setContextClassLoader(loader instanceof OwnLibraries ? loader : usual);
    try {
      ((Consumer<ExtensionContext>)
              ReflectionSupport.newInstance(loader.loadClass(SimulationSearch.class.getName())))
          .accept(test);
    } finally {
      Thread.currentThread().setContextClassLoader(usual);
    }
  }
}
