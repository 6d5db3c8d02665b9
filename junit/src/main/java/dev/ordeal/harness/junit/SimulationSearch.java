package dev.ordeal.harness.junit;

import com.sun.management.OperatingSystemMXBean;
import dev.ordeal.environments.simulated.jvm.ImageJava;
import dev.ordeal.environments.simulated.jvm.ProgramWorld;
import dev.ordeal.environments.simulated.jvm.StartDate;
import dev.ordeal.environments.simulated.worker.WorkerHost;
import dev.ordeal.harness.Trial;
import dev.ordeal.junit.world.TestMethod;
import dev.ordeal.junit.world.TestSearch;
import dev.ordeal.junit.world.TestSkipped;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.search.explorer.Heartbeat;
import dev.ordeal.workload.settings.Durations;
import dev.ordeal.workload.settings.ValueType;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/** Searches a {@link SimulationTest}. It is loaded by name, perhaps by {@link OwnLibraries}. */
final class SimulationSearch implements Consumer<ExtensionContext> {
  @Override
  public void accept(ExtensionContext test) {
    TestRun run = new TestRun(test);
    List<Class<?>> classes = new ArrayList<>(run.outerClasses());
    classes.add(test.getRequiredTestClass());
    SharedState state = new SharedState(classes, test.getRequiredTestMethod());
    Optional<String> refusal = state.refusal();
    if (refusal.isPresent()) {
      throw new ExtensionConfigurationException(refusal.get());
    }
    TestTimeouts timeouts = new TestTimeouts(classes, test.getRequiredTestMethod());
    state.warning().ifPresent(words -> warn(test, run, words));
    timeouts.warning(test).ifPresent(words -> warn(test, run, words));
    TestSearch.Request request = request(test, run, timeouts);
    TestSearch search = new TestSearch(request, simulator(test, List.of()), run);
    Optional<String> faults = test.getConfigurationParameter(TestSearch.FAULTS_PROPERTY);
    int threads = setting(test, "threads", "" + usualThreads(), ValueType.whole(1, 1024)::parse);
    Consumer<String> progress = line -> System.out.println(run.trialName() + ": " + line);
    TestSearch.Outcome outcome;
    try {
      outcome =
          faults.isPresent()
              ? Heartbeat.during(
                  "still repeating the run", progress, () -> search.repeat(faults.get()))
              : search.run(threads, progress);
    } catch (TestSkipped e) {
      // Build tools do not show why a test was skipped.
      System.out.println(run.trialName() + ": Skipped: " + e.getMessage());
      throw new TestAbortedException(e.getMessage(), e);
    }
    Optional<String> jacoco = coverageAgent(request.test());
    if (jacoco.isPresent() && WorkerHost.engine().isPresent()) {
      warn(
          test,
          run,
          "JaCoCo does not count this test, since the simulation's container cannot write its file.");
      jacoco = Optional.empty();
    }
    jacoco
        .flatMap(agent ->
            Heartbeat.during(
                "still in the run for JaCoCo",
                progress,
                () -> search.runWithoutFaults(simulator(test, List.of(agent)))))
        .ifPresent(
            why -> System.out.println(run.trialName() + ": The run for JaCoCo failed: " + why));
    if (!outcome.passed()) {
      throw new AssertionFailedError(outcome.words());
    }
    test.publishReportEntry("simulation", outcome.words());
    System.out.println(run.trialName() + ": " + outcome.words());
  }

  private static void warn(ExtensionContext test, TestRun run, String words) {
    test.publishReportEntry("warning", words);
    System.out.println(run.trialName() + ": Warning: " + words);
  }

  /**
   * Returns this JVM's option for JaCoCo, narrowed to the application. It gets a run of its own,
   * since probes would change the traces of a search.
   */
  private static Optional<String> coverageAgent(TestMethod test) {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(each -> each.matches("-javaagent:[^=]*jacoco[^=/]*(=.*)?"))
        .findFirst()
        .map(agent ->
            agent
                + (agent.contains("=") ? "," : "=")
                + "append=true,exclclassloader=jdk.internal.*"
                + (agent.contains("includes=") ? "" : ",includes=" + test.organisation() + "*"));
  }

  /** Returns one for each core, as far as each JVM can have two gibibytes. */
  private static long usualThreads() {
    long memory =
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    return Math.max(1, Math.min(WorkerHost.threads(), memory >> 31));
  }

  /** All tests share the JVMs that simulate, which are much faster once they are warm. */
  static synchronized TrialSimulator simulator(ExtensionContext test, List<String> options) {
    ExtensionContext.Store store =
        test.getRoot().getStore(ExtensionContext.Namespace.create(SimulationExtension.class));
    if (store.get(options) == null) { // JUnit 5 and 6 share no method for this.
      store.put(options, TrialSimulator.withJvmOptions(options));
    }
    return store.get(options, TrialSimulator.class);
  }

  private static TestSearch.Request request(
      ExtensionContext test, TestRun run, TestTimeouts timeouts) {
    Method method = test.getRequiredTestMethod();
    TestMethod direct =
        TestMethod.of(test.getRequiredTestClass(), method.getName())
            .with(timeouts.properties(test));
    // A suite puts its own segments first.
    String id = test.getUniqueId().substring(test.getUniqueId().lastIndexOf("[engine:"));
    SimulationTest given =
        AnnotationSupport.findAnnotation(method, SimulationTest.class).orElseThrow();
    String anySeed = Integer.toString(new SplittableRandom().nextInt(1, 1_000_000));
    return new TestSearch.Request(
        JunitFeatures.areUsedBy(id, test.getRequiredTestClass(), method)
            ? direct.runByJunit(id)
            : direct,
        Trial.named(run.trialName()).store(run.store()),
        setting(test, "seed", anySeed, ValueType.seed()::parse),
        setting(test, "seeds", "" + given.seeds(), ValueType.whole(1, Integer.MAX_VALUE)::parse),
        setting(test, "budget", given.budget(), Durations::parse),
        setting(test, "timeLimit", given.timeLimit(), Durations::parse),
        run::command,
        setting(
            test,
            "hold",
            "250ms",
            text -> text.matches("0(m?s)?") ? Duration.ZERO : Durations.parse(text)),
        setting(test, "races", "libraries", SimulationSearch::includesLibraries),
        setting(test, ImageJava.SETTING, ImageJava.HOSTED.toString(), ImageJava::named),
        test.getConfigurationParameter("ordeal.date")
            .map(day ->
                setting(
                    test,
                    "date",
                    day,
                    text -> ProgramWorld.DEFAULT.with(Map.of(StartDate.SETTING, text)).date())));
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

  private static boolean includesLibraries(String word) {
    if (!word.matches("project|libraries")) {
      throw new IllegalArgumentException("expected project or libraries, found '" + word + "'");
    }
    return word.equals("libraries");
  }
}
