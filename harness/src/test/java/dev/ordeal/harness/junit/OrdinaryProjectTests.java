package dev.ordeal.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.harness.target.ClassPath;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.example.till.HabitExamples;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Simulation tests in a project that has chosen its libraries without a thought of Ordeal. */
class OrdinaryProjectTests {
  @TempDir private Path directory;

  @Test
  void the_libraries_that_ordeal_fetches_are_those_of_its_build() {
    assertThat(
            ClassPath.ofThisProgram().files().stream().map(each -> each.getFileName().toString()))
        .containsAll(
            OwnLibraries.ARTIFACTS.stream()
                .map(each -> each.split(":", 2)[1].replace(':', '-') + ".jar")
                .toList());
  }

  @Test
  @Tag("junit")
  @Tag("nightly")
  void works_with_junit_5_mockito_jacoco_and_an_old_jackson() throws Exception {
    List<Path> libraries =
        ClassPath.maven(
                "org.junit.jupiter:junit-jupiter:5.12.2",
                "org.junit.platform:junit-platform-launcher:1.12.2",
                "org.mockito:mockito-core:5.17.0",
                "com.fasterxml.jackson.core:jackson-databind:2.9.10")
            .entries();
    Stream<Path> ordeal =
        ClassPath.ofThisProgram().files().stream()
            .filter(each -> !each.toString().matches(".*/(org/junit|fasterxml|testing)/.*"));
    try (FileSystem jar =
        FileSystems.newFileSystem(
            ClassPath.maven("org.jacoco:org.jacoco.agent:0.8.13").entries().get(0))) {
      Files.copy(jar.getPath("jacocoagent.jar"), directory.resolve("jacocoagent.jar"));
    }
    UserProject project =
        new UserProject(directory, Stream.concat(libraries.stream(), ordeal).toList());

    assertThat(
            project.test(
                HabitExamples.class.getName(), "-javaagent:jacocoagent.jar=destfile=lines.exec"))
        .contains(
            "nodes 1 SUCCESSFUL",
            "mocks(World) SUCCESSFUL",
            "runs the final methods of java.util.concurrent.atomic.AtomicLong for real",
            "sees_the_jackson_of_its_project(World) SUCCESSFUL")
        .containsPattern("nodes 2 FAILED .*but was: <2>\n\tat .*takes_arguments.*\nSeed 1")
        .containsPattern("mock of a final class FAILED .*Mockito cannot mock final")
        .containsPattern("mockStatic of a final class FAILED .*Mockito cannot mock final")
        .containsPattern("final_method_of_a_mock.World. FAILED .*Mailer.send was called on a mock")
        .satisfies(
            output -> assertThat(output.lines().filter(line -> line.contains("FAILED"))).hasSize(4))
        .doesNotContain("not repeatable");
    // JaCoCo lists only classes that ran, and this one runs only as a simulated node.
    assertThat(directory.resolve("lines.exec"))
        .content(StandardCharsets.ISO_8859_1)
        .contains("org/example/till/Ledger");
  }
}
