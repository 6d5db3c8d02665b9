package dev.ordeal.harness.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.docker.cluster.ImageFetcher;
import dev.ordeal.environments.docker.compose.TestEngine;
import dev.ordeal.environments.simulated.jvm.CertificateFilesTests;
import dev.ordeal.harness.target.ClassPath;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.example.containers.ArgumentExamples;
import org.example.containers.ContainerExamples;
import org.example.containers.FirstBootExamples;
import org.example.containers.SingletonExamples;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@link ContainerExamples} as a user's build would. */
@Tag("junit")
class TestcontainersTests {
  private static final String EXAMPLES = ContainerExamples.class.getName();

  @TempDir private Path directory;

  private UserProject project() {
    TestEngine.engine();
    return new UserProject(directory, ClassPath.ofThisProgram().files());
  }

  @Test
  void a_refusal_names_its_line_and_nothing_is_set_up_outside() throws Exception {
    assertThat(project().test(EXAMPLES + "#asks_for_privileges"))
        .containsPattern(
            "FAILED .*The setting Privileged .* cannot be simulated.*\n\tat .*asks_for_privileges\\(ContainerExamples.java:")
        .doesNotContain("The class is set up");
  }

  @Test
  @Tag("nightly")
  void containers_are_nodes_and_a_failure_names_its_request() throws Exception {
    assertThat(project().test(EXAMPLES))
        .contains(
            "works_as_on_docker() SUCCESSFUL",
            "has_an_engine_that_does_what_it_acknowledges() SUCCESSFUL",
            "has_the_usual_date(World) SUCCESSFUL",
            "builds_its_image(World) SUCCESSFUL",
            "expected: <[1]> but was: <[2]>",
            "counter was about to answer test: POST /count\n")
        .doesNotContain(
            "is_disabled(World)", "is_not_enabled(World)", "not repeatable", "ran differently");
    assertThat(
            directory.resolve("target/ordeal/ContainerExamples.retries_blindly/latest/report.md"))
        .content(StandardCharsets.UTF_8)
        .containsOnlyOnce("s: Reset the connections");
  }

  @Test
  @Tag("nightly")
  void kept_disks_neither_cause_nor_hide_a_failure() throws Exception {
    String examples = FirstBootExamples.class.getName();
    String output = project().test(examples);

    assertThat(output)
        .contains("needs_a_fresh_boot(World) SUCCESSFUL", "had another verdict on kept disks")
        .containsPattern("fails_unless_the_disk_was_kept.* FAILED .*hidden by kept disks")
        .containsOnlyOnce("-Dordeal.faults='kept disks; ")
        .doesNotContain("ran differently", "not repeatable");
    MatchResult again =
        Pattern.compile("(-Dordeal.seed=\\d+).*'(kept disks; .*)'")
            .matcher(output)
            .results()
            .findFirst()
            .orElseThrow();
    assertThat(
            project()
                .test(
                    examples + "#fails_after_any_restart",
                    again.group(1),
                    "-Dordeal.faults=" + again.group(2)))
        .contains("restarts ==> expected: <0>", "started from the kept disk");
  }

  @Test
  @Tag("nightly")
  void a_parameterized_test_runs_without_its_class_outside_or_is_refused() throws Exception {
    assertThat(project().test(ArgumentExamples.class.getName()))
        .doesNotContain("The class is set up")
        .contains("code 0 SUCCESSFUL", "ArgumentExamples.exits.2")
        .containsPattern("code 3 FAILED .*expected: <0> but was: <3>")
        .containsPattern("asks_its_class.* FAILED .*@MethodSource cannot be simulated")
        .containsPattern("is_in_a_template.* FAILED .*@ParameterizedClass cannot be simulated");
  }

  @Test
  @Tag("nightly")
  void a_new_image_is_unpacked_with_the_tar_library_of_testcontainers_1() throws Exception {
    List<Path> jars =
        new ArrayList<>(ClassPath.maven("org.apache.commons:commons-compress:1.24.0").entries());
    jars.addAll(project().classPath());
    String output =
        new UserProject(directory, jars)
            .java(
                Map.of("XDG_CACHE_HOME", directory.toString()),
                List.of(FetchImage.class.getName()));
    // JUnit would warn of each link in the image.
    new ProcessBuilder("rm", "-rf", directory.resolve("ordeal").toString()).start().waitFor();
    assertThat(output).contains("sha256:").endsWith("exit 0");
  }

  static final class FetchImage {
    private FetchImage() {}

    public static void main(String[] arguments) throws Exception {
      System.out.println(ImageFetcher.named("debian:bookworm-slim").digest());
    }
  }

  @Test
  @Tag("nightly")
  void singletons_start_however_they_are_made_and_a_missing_image_fails_no_seed() throws Exception {
    Path jar = directory.resolve("support.jar");
    String file = "net/example/SharedServer.class";
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
        InputStream in = ClassLoader.getSystemResourceAsStream(file)) {
      out.putNextEntry(new JarEntry(file));
      in.transferTo(out);
    }
    List<Path> classPath = Stream.concat(Stream.of(jar), project().classPath().stream()).toList();
    assertThat(new UserProject(directory, classPath).test(SingletonExamples.class.getName()))
        .contains(
            "start_however_they_are_made() SUCCESSFUL",
            "lacks_its_image() FAILED java.lang.IllegalStateException: The test cannot be set up: cannot build")
        .doesNotContain("ran differently");
    assertThat(
            directory.resolve("target/ordeal/SingletonExamples.lacks_its_image/failure.scenario"))
        .doesNotExist();
  }

  @Test
  @Tag("nightly")
  void a_certificate_of_the_project_moves_the_date_unless_one_is_given() throws Exception {
    String test = EXAMPLES + "#has_the_usual_date";
    Files.writeString(directory.resolve("server.crt"), CertificateFilesTests.PEM);

    assertThat(project().test(test))
        .contains("but was: <2026-02-04>", " -Dordeal.date=2026-02-04 ");
    assertThat(project().test(test, "-Dordeal.date=2026-01-01"))
        .contains("SUCCESSFUL", "give -Dordeal.date=2026-02-04");
  }
}
