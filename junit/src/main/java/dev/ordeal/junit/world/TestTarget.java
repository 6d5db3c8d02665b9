package dev.ordeal.junit.world;

import dev.ordeal.environments.simulated.SimEnvironment;
import dev.ordeal.environments.simulated.jvm.ProgramWorld;
import dev.ordeal.environments.simulated.jvm.StartDate;
import dev.ordeal.environments.simulated.jvm.TestBed;
import dev.ordeal.harness.TrialPlan;
import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.OwnCode;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Target;
import dev.ordeal.history.History;
import dev.ordeal.nemesis.NemesisPlan;
import dev.ordeal.runner.Course;
import dev.ordeal.runner.SelfDriven;
import dev.ordeal.runner.TestStage;
import dev.ordeal.runner.walk.StepText;
import dev.ordeal.runner.walk.WalkStep;
import dev.ordeal.runner.walk.WalkText;
import dev.ordeal.simulator.SimulatorJvm;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * A test as the target of a trial, which gives it a history, logs, a scenario and a report. A
 * worker gets all components, and a scenario only the {@link #settings}.
 *
 * @param classPath the jars and folders of its project
 * @param nodes the nodes that an earlier run started; scenario and report need their names
 * @param varied the settings of its roles that a search has drawn, as {@code kafka.roll=100}
 */
record TestTarget(
    TestMethod test, List<String> classPath, List<String> nodes, List<String> varied, TestDraw draw)
    implements SelfDriven {
  private static final Setting<String> TEST =
      new Setting<>(
          "test",
          ValueType.of(
              "CLASS#METHOD", text -> text.matches("[^#]+#[^#]+") ? text : null, text -> text),
          "CLASS#METHOD",
          "the test");
  private static final Setting<List<String>> NODES =
      list("starts", "NODE", "\\S+", "the nodes that it starts");
  private static final Setting<List<String>> JUNIT =
      list("junit", "[TYPE:VALUE]", "\\[.+]", "its unique id, if JUnit runs it");
  private static final Setting<List<String>> VARIED =
      list("set", "ROLE.SETTING=VALUE", RoleSettings.FORM, "settings of what it starts");
  private static final Setting<List<String>> PROPERTIES =
      list("properties", "NAME=VALUE", "(?s)[^=]+=.*", "its system properties");

  private static Setting<List<String>> list(
      String name, String label, String form, String description) {
    ValueType<List<String>> type =
        new ValueType<>(
            label,
            "a list such as [\"" + label + "\"]",
            text -> List.of(text.split(",", -1)),
            json -> json instanceof List<?> all ? all.stream().map(String::valueOf).toList() : null,
            all -> String.join(",", all),
            all -> all,
            all -> all.stream().allMatch(each -> each.matches(form)));
    return new Setting<>(name, type, List.of(), description);
  }

  static TestTarget of(TestMethod test, List<String> classPath) {
    return new TestTarget(test, classPath, List.of(), List.of(), TestDraw.NONE);
  }

  TestTarget drawing(TestDraw other) {
    return new TestTarget(test, classPath, nodes, varied, other);
  }

  /** Returns the plan of a test, whose run is abandoned after this much real time. */
  static TrialPlan within(long millis, TrialPlan plan) {
    TestTarget test = (TestTarget) plan.target();
    return plan.with(test.drawing(test.draw.within(millis)));
  }

  TestTarget varying(List<String> others) {
    return new TestTarget(test, classPath, nodes, others, draw);
  }

  /**
   * Returns the plan of a seed. The asserts of a server say nothing about the application, so they
   * are off.
   */
  TrialPlan plan(TestSearch.Request request, long seed) {
    Map<String, Object> fixed =
        Map.of("asserts", false, "shortcuts", false, "steps", ProgramWorld.DEFAULT.steps());
    return request
        .named()
        .target(this)
        .on(
            SimEnvironment.drawnForPrograms(new SplittableRandom(seed))
                .with(fixed)
                .with(
                    request
                        .date()
                        .map(day -> Map.<String, Object>of(StartDate.SETTING, day))
                        .orElse(Map.of())))
        .workload(new TestWorkload())
        .nemesis(NemesisPlan.random(WalkText.WALK, TestFault.READER.faults().known()))
        .clients(1)
        .timeLimit(request.timeLimit())
        .seed(seed)
        .plan();
  }

  @Override
  public Settings settings() {
    return Settings.of(TEST, NODES, VARIED, PROPERTIES, JUNIT)
        .with(JUNIT, test.junitId())
        .with(TEST, test.type() + "#" + test.method())
        .with(NODES, nodes)
        .with(VARIED, varied)
        .with(PROPERTIES, test.shownProperties());
  }

  @Override
  public Target with(Settings chosen) {
    String[] name = chosen.get(TEST).split("#", 2);
    SortedMap<String, String> properties = new TreeMap<>(test.properties());
    chosen.get(PROPERTIES).stream()
        .map(each -> each.split("=", 2))
        .forEach(pair -> properties.put(pair[0], pair[1]));
    return new TestTarget(
        new TestMethod(name[0], name[1], properties, chosen.get(JUNIT)),
        classPath,
        chosen.get(NODES),
        chosen.get(VARIED),
        draw);
  }

  @Override
  public Target repeating(History history) {
    return new TestTarget(
        test,
        classPath,
        TestOutcome.texts(history, TestOutcome.START),
        TestOutcome.texts(history, TestOutcome.SET),
        TestDraw.NONE.within(draw.limitMillis()));
  }

  @Override
  public List<Target> simpler() {
    Stream<List<String>> fewer =
        varied.stream().map(one -> varied.stream().filter(each -> !each.equals(one)).toList());
    return varied.isEmpty()
        ? List.of()
        : Stream.concat(Stream.of(List.<String>of()), fewer).<Target>map(this::varying).toList();
  }

  @Override
  public void check(WalkStep step) {
    if (!step.equals(new WalkStep.Wait(0))) {
      TestFault.read(StepText.of(step));
    }
  }

  @Override
  public Optional<String> refusal(String workload) {
    if (!workload.equals(TestWorkload.NAME)) {
      return Optional.of("the scenario of a test needs the line 'workload test'");
    }
    String file = test.type().replace('.', '/') + ".class";
    return Thread.currentThread().getContextClassLoader().getResource(file) == null
        ? Optional.of(
            "there is no class "
                + test.type()
                + ": give the class path of the test with --classpath")
        : Optional.empty();
  }

  @Override
  public Supplier<Course> drive(TestStage stage, Runnable done) {
    return new RunningTest(this, stage, done).begin();
  }

  /**
   * A replay prefers the project's jar of this module. The runnable jar would hide the project's
   * Testcontainers and logging behind its own, and the test would run at other virtual times.
   */
  @Override
  public List<Path> classes() {
    ClassPath given = ClassPath.of(classPath.stream().map(Path::of).toArray(Path[]::new));
    return given.files().stream().anyMatch(TestTarget::isOwnJar)
        ? given.files()
        : OwnCode.withLibrary(given).files();
  }

  /** Several releases have the same version number, so this class is compared instead. */
  private static boolean isOwnJar(Path file) {
    if (!String.valueOf(file.getFileName()).startsWith("junit-")) {
      return false;
    }
    String name = TestTarget.class.getName().replace('.', '/') + ".class";
    try (ZipFile jar = new ZipFile(file.toFile());
        InputStream own = TestTarget.class.getResourceAsStream("/" + name)) {
      ZipEntry entry = jar.getEntry(name);
      return entry != null
          && Arrays.equals(jar.getInputStream(entry).readAllBytes(), own.readAllBytes());
    } catch (IOException notAJar) {
      return false;
    }
  }

  String joinedClasses() {
    return classes().stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
  }

  /** Build tools turn {@code assert} on in all classes, those of libraries too. */
  @Override
  public List<String> assertions() {
    return Stream.concat(Stream.of("-ea"), SimulatorJvm.disabledAssertions().stream()).toList();
  }

  @Override
  public String testClass() {
    return test.type();
  }

  @Override
  public String organisation() {
    return test.organisation();
  }

  @Override
  public String name() {
    return "simulation-test";
  }

  @Override
  public String description() {
    return test.method();
  }

  @Override
  public Set<NodeView.World> worlds() {
    return Set.of();
  }

  @Override
  public List<String> nodeNames(int any) {
    return Stream.concat(nodes.stream(), Stream.of(TestBed.HOST)).toList();
  }

  @Override
  public List<Port> ports() {
    return List.of();
  }

  @Override
  public Launch launch(NodeView view) {
    throw new IllegalStateException("a test starts its nodes itself");
  }
}
