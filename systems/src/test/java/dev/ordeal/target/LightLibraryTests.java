package dev.ordeal.target;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.harness.Environments;
import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialException;
import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.target.Target;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.runner.registry.Registry;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a project gets with {@code trial} or {@code systems}, and is told about the rest. */
class LightLibraryTests {
  private static final String ADD =
      " needs a library that is not on the class path: add the dependency ";
  private static final Path TREE = Path.of("..").toAbsolutePath().normalize();

  @TempDir Path store;

  /** Returns the jars of {@code trial}: all that Maven lists for this module, but the resolver. */
  private static List<Path> trial() throws IOException {
    return Stream.of(Files.readString(Path.of("target/class-path.txt")).split(File.pathSeparator))
        .map(Path::of)
        .filter(each -> !each.toString().matches(".*/resolver/(target|[0-9][^/]*)/[^/]*"))
        .toList();
  }

  @Test
  void a_project_shares_only_the_documented_libraries() throws IOException {
    assertThat(trial())
        .filteredOn(each -> !each.toString().matches(".*(/target|/dev/ordeal/.*)/[^/]*"))
        .map(jar -> jar.getFileName().toString().replaceFirst("-\\d.*", ""))
        .containsExactlyInAnyOrder(
            "jackson-annotations",
            "jackson-core",
            "jackson-databind",
            "fastcsv",
            "HdrHistogram",
            "jte-runtime");
  }

  @Test
  void trial_is_at_most_20_jars_and_about_10_megabytes() throws IOException {
    long bytes = 0;
    for (Path each : trial()) {
      bytes += Files.isDirectory(each) ? sizeAsJar(each) : Files.size(each);
    }

    assertThat(trial()).hasSizeLessThanOrEqualTo(20);
    assertThat(bytes).isLessThanOrEqualTo(10_400_000);
  }

  private static long sizeAsJar(Path classes) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream jar = new ZipOutputStream(bytes);
        Stream<Path> files = Files.walk(classes)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        jar.putNextEntry(new ZipEntry(classes.relativize(file).toString()));
        Files.copy(file, jar);
      }
    }
    return bytes.size();
  }

  @Test
  void every_target_is_listed_without_any_client() throws Exception {
    String version = asBuilt("org.apache.zookeeper:zookeeper").replaceFirst(".*:", "");
    List<String> registered =
        Files.readAllLines(Path.of("src/main/resources/META-INF/services", Target.class.getName()));

    assertThat(lightly("list", "")).contains(registered).contains("zookeeper " + version + " ");
  }

  @ParameterizedTest
  @CsvSource({
    "galera, org.mariadb.jdbc:mariadb-java-client",
    "hazelcast, com.hazelcast:hazelcast",
    "kafka, org.apache.kafka:kafka-clients",
    "nats, io.nats:jnats",
    "postgres, org.postgresql:postgresql",
    "rabbitmq, com.rabbitmq:amqp-client",
    "redis, redis.clients:jedis",
    "zookeeper, org.apache.zookeeper:zookeeper"
  })
  @Tag("systems")
  void a_target_names_its_client_before_anything_starts(String target, String client)
      throws Exception {
    assertThat(lightly("local", target)).isEqualTo("target " + target + ADD + asBuilt(client));
    assertThat(store).isEmptyDirectory();
  }

  @Test
  void a_run_that_is_not_stored_names_the_client_too() throws Exception {
    assertThat(lightly("unstored", "zookeeper"))
        .isEqualTo("target zookeeper" + ADD + asBuilt("org.apache.zookeeper:zookeeper"));
  }

  @ParameterizedTest
  @CsvSource({"docker", "engines", "compose"})
  void containers_name_testcontainers(String way) throws Exception {
    assertThat(lightly(way, "etcd"))
        .isEqualTo("a trial in containers" + ADD + asBuilt("org.testcontainers:testcontainers"));
  }

  @Test
  void maven_artifacts_name_the_resolver() throws Exception {
    assertThat(lightly("maven", "org.slf4j:slf4j-simple:2.0.17"))
        .isEqualTo("ClassPath.maven" + ADD + "dev.ordeal:resolver");
  }

  @Test
  void tracing_a_program_needs_no_library() throws Exception {
    assertThat(lightly("traced", "stdio")).isEqualTo("no failure");
  }

  /** Adds the version of a library that Ordeal is built with. */
  private static String asBuilt(String library) throws IOException {
    String pom = Files.readString(TREE.resolve("pom.xml"));
    String artifact = library.substring(library.indexOf(':') + 1);
    String property = find(">" + artifact + "</artifactId>\\s+<version>\\$\\{(.*)}", pom);
    return library + ":" + find("<" + property + ">(.*)<", pom);
  }

  private static String find(String pattern, String text) {
    Matcher matcher = Pattern.compile(pattern).matcher(text);
    assertThat(matcher.find()).as(pattern).isTrue();
    return matcher.group(1);
  }

  /** Asks {@link User} with only {@code trial} and the targets on its class path. */
  private String lightly(String what, String argument) throws Exception {
    List<URL> urls = new ArrayList<>();
    for (Path each : trial()) {
      urls.add(each.toUri().toURL());
    }
    for (Class<?> each : List.of(Findings.class, User.class)) {
      urls.add(each.getProtectionDomain().getCodeSource().getLocation());
    }
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    try (URLClassLoader light =
        new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      Thread.currentThread().setContextClassLoader(light);
      Method call =
          light
              .loadClass(User.class.getName())
              .getDeclaredMethod("ask", String.class, String.class, Path.class);
      call.setAccessible(true);
      return (String) call.invoke(null, what, argument, store);
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }

  /** What a user's program might do. */
  static final class User {
    private User() {}

    /** Returns the list of targets, or the message with which a request fails. */
    static String ask(String what, String name, Path store) {
      try {
        switch (what) {
          case "list" -> {
            return list();
          }
          case "local" -> trial(name, store).on(Environments.local()).run();
          case "docker" -> trial(name, store).on(Environments.docker()).run();
          case "unstored" -> {
            try (TrialSimulator simulator = new TrialSimulator()) {
              simulator.run(
                  trial(name, store)
                      .on(Environments.sim())
                      .timeLimit(Duration.ofSeconds(1))
                      .plan());
            }
          }
          case "engines" -> Environments.docker("tcp://127.0.0.1:1").leftovers();
          case "compose" -> Environments.compose(name);
          case "maven" -> ClassPath.maven(name).entries();
          case "traced" -> Environments.sim().check(Registry.load().target(name));
          default -> throw new AssertionError(what);
        }
        return "no failure";
      } catch (TrialException | EnvironmentException | IllegalStateException e) {
        return e.getMessage();
      }
    }

    private static Trial trial(String target, Path store) {
      return Trial.named("light")
          .target(Registry.load().target(target))
          .nemesis("none")
          .store(store);
    }

    private static String list() {
      return Registry.load().targets().stream().map(User::line).collect(Collectors.joining("\n"));
    }

    private static String line(Target target) {
      return "%s: %s %s %s %s %d"
          .formatted(
              target.getClass().getName(),
              target.name(),
              target.version(),
              target.description(),
              target.settings(),
              target.findings().size());
    }
  }
}
