package dev.ordeal.harness;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.ordeal.environments.Environment;
import dev.ordeal.harness.junit.SimulationTest;
import dev.ordeal.harness.target.Target;
import dev.ordeal.recovery.OutcomeRule;
import dev.ordeal.search.ClusterSearch;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A project may lack these libraries, so only the classes that expect that may use them. */
class OptionalLibrariesTests {
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .importUrls(
              Stream.of(
                      Target.class,
                      Environment.class,
                      Trial.class,
                      OutcomeRule.class,
                      ClusterSearch.class,
                      SimulationTest.class)
                  .map(each -> each.getProtectionDomain().getCodeSource().getLocation())
                  .toList());

  @ParameterizedTest
  @CsvSource({
    "org.slf4j.., environments.docker.*|targetapi.log.Log|runner.HarnessLog.Logback.*|targetapi.log.QuietLogging",
    "ch.qos.logback.., environments.docker.cluster.DockerEngine|targetapi.log.Log|runner.HarnessLog.Logback.*|targetapi.log.QuietLogging",
    "org.testcontainers.., environments.docker.*|harness.Environments|harness.junit.SimulatedDocker.*|harness.junit.ContainerOrigin",
    "org.testcontainers.shaded.., harness.junit.SimulatedDocker.Transport",
    "com.github.dockerjava.., environments.docker.*|harness.junit.SimulatedDocker.*|harness.junit.ContainerOrigin",
    "org.brotli.., recovery.calls.Answer.Brotli",
    "org.snakeyaml.., targetapi.yaml.*"
  })
  void a_library_is_used_in_its_place_only(String library, String users) {
    noClasses()
        .that()
        .haveNameNotMatching("dev.ordeal.(" + users + ")")
        .should()
        .dependOnClassesThat()
        .resideInAPackage(library)
        .check(CLASSES);
  }
}
