package dev.ordeal.harness;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.ordeal.harness.target.OwnCode;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.history.text.Json;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Holds the rooms and the only arrows between them, as drawn in project/architecture.md. */
class ArchitectureTests {
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .withImportOption(location -> !location.contains("-tests.jar"))
          .importPackages("dev.ordeal");

  private static final String[] RESULTS = {
    "dev.ordeal.history..", "dev.ordeal.model..", "dev.ordeal.check..", "dev.ordeal.report.."
  };
  private static final String[] WORKLOADS = {"dev.ordeal.workload.."};
  private static final String[] NEMESIS = {"dev.ordeal.nemesis.."};
  private static final String[] TARGET_NODE = {"dev.ordeal.node.."};
  private static final String[] JVM_SIMULATOR = {"dev.ordeal.simulator.."};
  private static final String[] HARNESS =
      OwnCode.PACKAGES.stream().map(each -> each + ".").toArray(String[]::new);

  /** Each may depend only on those before it. */
  private static final List<String> MODULES =
      List.of("target-api", "environments", "runner", "recovery", "search", "junit", "harness");

  /** The packages that the manual shows, with the module of each. */
  private static final Map<String, String> DOCUMENTED =
      Map.of(
          "dev.ordeal.harness.target", "target-api",
          "dev.ordeal.harness.world", "target-api",
          "dev.ordeal.harness", "runner",
          "dev.ordeal.harness.junit", "junit",
          "dev.ordeal.harness.assertj", "junit");

  private static final String[] TARGETS = {
    "..target..",
    "..targetapi.file",
    "..targetapi.maven",
    "..targetapi.request",
    "..targetapi.stdio"
  };

  private static final String[] PHASES = {
    "..runner.phases",
    "..runner.clients",
    "..runner.walker",
    "..runner.owntests",
    "..recovery.check"
  };

  /** The one package that adapts the node's code to the simulator. */
  private static final String SIMULATED_NODE = "dev.ordeal.harness.target.paxos.sim";

  private static final String[] SIMULATOR = {
    "dev.ordeal.environments.simulated",
    "dev.ordeal.environments.simulated.machine..",
    SIMULATED_NODE
  };

  private static DescribedPredicate<JavaClass> ofOrdealOutside(String[]... allowed) {
    DescribedPredicate<JavaClass> outside = resideInAnyPackage("dev.ordeal..");
    for (String[] room : allowed) {
      outside = outside.and(DescribedPredicate.not(resideInAnyPackage(room)));
    }
    return outside;
  }

  private static void onlyKnows(String[] room, String[]... allowed) {
    noClasses()
        .that()
        .resideInAnyPackage(room)
        .should()
        .dependOnClassesThat(ofOrdealOutside(allowed))
        .check(CLASSES);
  }

  @Test
  void results_nemesis_target_node_and_jvm_simulator_stand_on_the_ground() {
    onlyKnows(RESULTS, RESULTS);
    onlyKnows(NEMESIS, NEMESIS);
    onlyKnows(TARGET_NODE, TARGET_NODE);
    onlyKnows(JVM_SIMULATOR, JVM_SIMULATOR);
  }

  /** Returns the names of the files of a module's main code, below its root of sources. */
  private static List<Path> sources(Path module) throws IOException {
    Path root = module.resolve("src/main/java");
    try (Stream<Path> files = Files.walk(root)) {
      return files.filter(Files::isRegularFile).map(root::relativize).toList();
    }
  }

  private static String moduleOf(String name) {
    return DOCUMENTED.getOrDefault(
        name, name.split("\\.", -1)[2].replace("targetapi", "target-api"));
  }

  @Test
  void each_package_is_documented_or_named_after_its_module() throws IOException {
    for (String module : MODULES) {
      assertThat(sources(Path.of("..", module)))
          .map(file -> file.getParent().toString().replace('/', '.'))
          .allMatch(name -> moduleOf(name).equals(module), "belongs to " + module);
    }
  }

  @Test
  void no_reference_points_to_a_later_module() {
    for (int i = 0; i < MODULES.size(); i++) {
      noClasses()
          .that(inAnyOf(MODULES.subList(i, i + 1)))
          .should()
          .dependOnClassesThat(inAnyOf(MODULES.subList(i + 1, MODULES.size())))
          .check(CLASSES);
    }
  }

  private static DescribedPredicate<JavaClass> inAnyOf(List<String> modules) {
    return resideInAnyPackage(HARNESS)
        .and(
            DescribedPredicate.describe(
                "are in " + modules, each -> modules.contains(moduleOf(each.getPackageName()))));
  }

  @Test
  void no_two_classes_of_a_module_share_a_name() throws IOException {
    try (DirectoryStream<Path> modules =
        Files.newDirectoryStream(
            Path.of(".."), each -> Files.exists(each.resolve("src/main/java")))) {
      for (Path module : modules) {
        assertThat(sources(module))
            .map(file -> file.getFileName().toString())
            .filteredOn(name -> !name.equals("package-info.java"))
            .doesNotHaveDuplicates();
      }
    }
  }

  @Test
  void workloads_know_results_only() {
    onlyKnows(WORKLOADS, WORKLOADS, RESULTS);
  }

  @Test
  void the_harness_calls_the_nodes_code_only_where_it_simulates_it() {
    onlyKnows(HARNESS, HARNESS, WORKLOADS, RESULTS, NEMESIS, TARGET_NODE, JVM_SIMULATOR);
    noClasses()
        .that()
        .resideInAnyPackage(HARNESS)
        .and()
        .resideOutsideOfPackage(SIMULATED_NODE)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(TARGET_NODE)
        .check(CLASSES);
  }

  @Test
  void nothing_but_what_starts_a_node_knows_the_bugs_that_can_be_planted_in_it() {
    noClasses()
        .that()
        .resideOutsideOfPackages("dev.ordeal.node.mutants", SIMULATED_NODE)
        .and()
        .doNotHaveFullyQualifiedName("dev.ordeal.node.Main")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("dev.ordeal.node.mutants")
        .check(CLASSES);
  }

  @Test
  void every_class_lives_in_a_room() {
    classes()
        .should()
        .resideInAnyPackage(
            "dev.ordeal.history..",
            "dev.ordeal.model..",
            "dev.ordeal.check..",
            "dev.ordeal.report..",
            "dev.ordeal.workload..",
            "dev.ordeal.nemesis..",
            "dev.ordeal.node..",
            "dev.ordeal.simulator..",
            "dev.ordeal.resolver..",
            "dev.ordeal.target..",
            "dev.ordeal.testing..",
            "dev.ordeal.benchmarks..")
        .orShould()
        .resideInAnyPackage(HARNESS)
        .check(CLASSES);
  }

  /** The harness' root package is its API: it delegates to the packages that implement it. */
  @Test
  void packages_have_no_cycles() {
    slices()
        .matching("dev.ordeal.(**)")
        .should()
        .beFreeOfCycles()
        .ignoreDependency(
            JavaClass.Predicates.resideInAPackage("dev.ordeal.harness"),
            DescribedPredicate.alwaysTrue())
        .check(CLASSES);
  }

  @Test
  void environments_know_no_particular_target_and_targets_no_environment() {
    noClasses()
        .that()
        .resideInAPackage("dev.ordeal.environments..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "dev.ordeal.harness.target.*..",
            "..targetapi.file",
            "..targetapi.maven",
            "..targetapi.request",
            "..targetapi.stdio")
        .check(CLASSES);
    noClasses()
        .that()
        .resideInAPackage("dev.ordeal.harness.target..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("dev.ordeal.environments..")
        .check(CLASSES);
  }

  /** A test of the type would miss the abilities of a wrapped target. */
  @Test
  void only_the_abilities_test_the_type_of_a_target() {
    assertThat(CLASSES)
        .filteredOn(c -> !c.isEquivalentTo(TargetAbilities.class))
        .flatMap(JavaClass::getInstanceofChecks)
        .filteredOn(check -> check.getRawType().isAssignableTo(Target.class))
        .isEmpty();
  }

  /** Clients are loaded with their own Jackson, and the verifier of proofs shares no code. */
  @Test
  void only_one_package_creates_json_mappers_for_all_but_the_targets() {
    noClasses()
        .that()
        .resideInAnyPackage(TARGETS)
        .should()
        .dependOnClassesThat()
        .areAssignableTo(Json.class)
        .check(CLASSES);
    noClasses()
        .that()
        .resideOutsideOfPackages(
            "dev.ordeal.history.text",
            "dev.ordeal.check.proof",
            "dev.ordeal.node..",
            "dev.ordeal.testing")
        .and()
        .resideOutsideOfPackages(TARGETS)
        .should()
        .callCodeUnitWhere(
            DescribedPredicate.describe(
                "a mapper is created",
                call ->
                    call.getTargetOwner().getSimpleName().matches("(Object|Json)Mapper")
                        && List.of("<init>", "builder").contains(call.getName())))
        .check(CLASSES);
  }

  @Test
  void the_parts_that_drive_a_trial_know_no_runner_scenario_or_search() {
    noClasses()
        .that()
        .resideInAnyPackage(PHASES)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "dev.ordeal.runner", "dev.ordeal.runner.scenario", "dev.ordeal.search..")
        .check(CLASSES);
  }

  @Test
  void what_a_simulator_will_run_has_no_clock_no_sleep_and_no_chance_of_its_own() {
    DescribedPredicate<JavaClass> worldly =
        DescribedPredicate.describe(
            "a source of time or chance",
            c ->
                List.of(Thread.class, Clock.class, Instant.class, Random.class, UUID.class).stream()
                        .anyMatch(type -> c.isEquivalentTo(type))
                    || c.isEquivalentTo(ThreadLocalRandom.class));
    JavaClass driver = CLASSES.get("dev.ordeal.runner.Driver");
    DescribedPredicate<JavaClass> simulated =
        resideInAnyPackage(
                "dev.ordeal.workload..", "dev.ordeal.nemesis..", "dev.ordeal.runner.walk..")
            .or(resideInAnyPackage(PHASES))
            .or(resideInAnyPackage(SIMULATOR))
            .or(
                DescribedPredicate.describe(
                    "the drivers and their users",
                    c ->
                        c.getDirectDependenciesFromSelf().stream()
                            .anyMatch(use -> use.getTargetClass().equals(driver))));
    noClasses().that(simulated).should().dependOnClassesThat(worldly).check(CLASSES);
    noClasses().that(simulated).should().callMethod(System.class, "nanoTime").check(CLASSES);
    noClasses()
        .that(simulated)
        .should()
        .callMethod(System.class, "currentTimeMillis")
        .check(CLASSES);
    noClasses().that(simulated).should().callMethod(Math.class, "random").check(CLASSES);
  }

  @Test
  void the_simulator_iterates_over_nothing_whose_order_changes_from_run_to_run() {
    noClasses()
        .that()
        .resideInAnyPackage(SIMULATOR)
        .should()
        .dependOnClassesThat(
            DescribedPredicate.describe(
                "unordered collections",
                c ->
                    List.of(HashMap.class, HashSet.class, IdentityHashMap.class).stream()
                        .anyMatch(c::isEquivalentTo)))
        .orShould()
        .callMethodWhere(
            DescribedPredicate.describe(
                "a Set or Map is made by of or copyOf",
                call ->
                    (call.getTargetOwner().isEquivalentTo(Set.class)
                            || call.getTargetOwner().isEquivalentTo(Map.class))
                        && (call.getName().startsWith("of")
                            || call.getName().startsWith("copyOf"))))
        .check(CLASSES);
  }
}
