package dev.ordeal.harness.junit;

import com.sun.management.OperatingSystemMXBean;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.runner.TrialSimulator;
import dev.ordeal.harness.world.World;
import dev.ordeal.harness.world.run.TestMethod;
import dev.ordeal.harness.world.run.TestSearch;
import dev.ordeal.harness.world.run.TestSkipped;
import dev.ordeal.workload.settings.Durations;
import dev.ordeal.workload.settings.ValueType;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/** Runs a {@link SimulationTest} in the simulation, in place of JUnit's own call. */
final class SimulationExtension implements InvocationInterceptor, ParameterResolver {

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext test) {
    return parameter.getParameter().getType() == World.class;
  }

  /** Returns null, since methods that take a world run only in the simulation. */
  @Override
  public World resolveParameter(ParameterContext parameter, ExtensionContext test) {
    return null;
  }

  @Override
  public void interceptBeforeEachMethod(
      Invocation<Void> call, ReflectiveInvocationContext<Method> method, ExtensionContext test) {
    call.skip();
  }

  @Override
  public void interceptAfterEachMethod(
      Invocation<Void> call, ReflectiveInvocationContext<Method> method, ExtensionContext test) {
    call.skip();
  }

  @Override
  public void interceptTestMethod(
      Invocation<Void> call, ReflectiveInvocationContext<Method> method, ExtensionContext test) {
    call.skip();
    TestRun run = new TestRun(test);
    TestSearch.Request request = request(test, run);
    TestSearch search = new TestSearch(request, simulator(test), run);
    Optional<String> faults = test.getConfigurationParameter(TestSearch.FAULTS_PROPERTY);
    int threads = setting(test, "threads", "" + usualThreads(), ValueType.whole(1, 1024)::parse);
    TestSearch.Outcome outcome;
    try {
      outcome =
          faults.isPresent()
              ? search.repeat(faults.get())
              : search.run(threads, line -> System.out.println(run.trialName() + ": " + line));
    } catch (TestSkipped e) {
      throw new TestAbortedException(e.getMessage(), e);
    }
    if (!outcome.passed()) {
      throw new AssertionFailedError(outcome.words());
    }
    test.publishReportEntry("simulation", outcome.words());
    System.out.println(run.trialName() + ": " + outcome.words());
  }

  /** Returns one for each core, as far as each JVM can have two gibibytes. */
  private static long usualThreads() {
    long memory =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    return Math.max(1, Math.min(Runtime.getRuntime().availableProcessors(), memory >> 31));
  }

  /** All tests share the JVMs that simulate, which are much faster once they are warm. */
  static synchronized TrialSimulator simulator(ExtensionContext test) {
    ExtensionContext.Store store =
        test.getRoot().getStore(ExtensionContext.Namespace.create(SimulationExtension.class));
    if (store.get(TrialSimulator.class) == null) { // JUnit 5 and 6 share no method for this.
      store.put(TrialSimulator.class, new TrialSimulator());
    }
    return store.get(TrialSimulator.class, TrialSimulator.class);
  }

  private static TestSearch.Request request(ExtensionContext test, TestRun run) {
    Method method = test.getRequiredTestMethod();
    if (!List.of(method.getParameterTypes()).equals(List.of(World.class))) {
      throw new ExtensionConfigurationException(
          "the simulation test " + method.getName() + " must have one parameter, of type World");
    }
    SimulationTest given =
        AnnotationSupport.findAnnotation(method, SimulationTest.class).orElseThrow();
    String anySeed = Integer.toString(new SplittableRandom().nextInt(1, 1_000_000));
    return new TestSearch.Request(
        TestMethod.of(test.getRequiredTestClass(), method.getName()),
        Trial.named(run.trialName()).store(run.store()),
        setting(test, "seed", anySeed, ValueType.seed()::parse),
        setting(test, "seeds", "" + given.seeds(), ValueType.whole(1, Integer.MAX_VALUE)::parse),
        setting(test, "budget", given.budget(), Durations::parse),
        setting(test, "timeLimit", given.timeLimit(), Durations::parse),
        run::command);
  }

  static <T> T setting(
      ExtensionContext test, String name, String otherwise, Function<String, T> reader) {
    try {
      return reader.apply(
          test.getConfigurationParameter("ordeal." + name).orElse(otherwise).strip());
    } catch (IllegalArgumentException e) {
      throw new ExtensionConfigurationException(name + ": " + e.getMessage(), e);
    }
  }
}
