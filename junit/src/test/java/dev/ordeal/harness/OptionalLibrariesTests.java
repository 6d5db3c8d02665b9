package dev.ordeal.harness;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A project may lack these libraries, so only the classes that expect that may use them. */
class OptionalLibrariesTests {
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .importUrl(Trial.class.getProtectionDomain().getCodeSource().getLocation());

  @ParameterizedTest
  @CsvSource({
    "org.slf4j.., environment.docker.*|log.Log|runner.HarnessLog.Logback.*|runner.QuietLogging",
    "ch.qos.logback.., environment.docker.cluster.DockerEngine|log.Log|runner.HarnessLog.Logback.*|runner.QuietLogging",
    "org.testcontainers.., environment.docker.*|Environments|junit.SimulatedDocker.*|junit.ContainerOrigin",
    "org.testcontainers.shaded.., junit.SimulatedDocker.Transport",
    "com.github.dockerjava.., environment.docker.*|junit.SimulatedDocker.*|junit.ContainerOrigin",
    "org.brotli.., recovery.calls.Answer.Brotli",
    "org.snakeyaml.., file.*"
  })
  void a_library_is_used_in_its_place_only(String library, String users) {
    noClasses()
        .that()
        .haveNameNotMatching("dev.ordeal.harness.(" + users + ")")
        .should()
        .dependOnClassesThat()
        .resideInAPackage(library)
        .check(CLASSES);
  }
}
