package org.example.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.ordeal.harness.Trial;
import dev.ordeal.harness.TrialListener;
import dev.ordeal.harness.target.Server;
import dev.ordeal.junit.world.TestMethod;
import dev.ordeal.junit.world.TestSearch;
import dev.ordeal.runner.TrialSimulator;
import dev.ordeal.target.kafka.Kafka;
import dev.ordeal.target.postgres.Postgres;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import dev.ordeal.testing.Rounds;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Searches the {@link Applications} as {@code @SimulationTest} does, without a limit of time. */
@Tag("junit")
class ApplicationsTests {
  private static final int SEEDS_OF_A_FIX = Rounds.of(40, 100);

  @AutoClose private final TrialSimulator simulator = new TrialSimulator();
  @TempDir private Path store;

  private String search(String test, int seeds) {
    return search(Applications.class, test, seeds);
  }

  private String search(Class<?> type, String test, int seeds) {
    TestSearch.Request request =
        new TestSearch.Request(
            TestMethod.of(type, test),
            Trial.named(test).store(store),
            1,
            seeds,
            Duration.ofDays(1),
            Duration.ofMinutes(15),
            seed -> "seed " + seed);
    String words = new TestSearch(request, simulator, TrialListener.NONE).run().words();
    System.out.println(words);
    return words;
  }

  @Test
  void judges_what_a_program_asserts_through_the_antithesis_sdk() {
    assertThat(search("careless_stock", 200))
        .contains("found false \"the stock is never negative\"", "with these faults:")
        .doesNotContain("not repeatable");
    assertThat(search("careful_stock", 10))
        .startsWith("Passed 10 seeds")
        .contains("\nnever reached: the stock grows", "\nreached: the stock runs out");
  }

  @Test
  @Tag("nightly")
  void finds_the_write_that_comes_after_its_lease() {
    assertThat(search("trusting_numberer", 100)).startsWith("a number is used twice");
    assertThat(search("fenced_numberer", SEEDS_OF_A_FIX))
        .startsWith("Passed " + SEEDS_OF_A_FIX + " seeds");
  }

  @Test
  void takes_every_kafka_that_needs_no_zookeeper() {
    assertThat(Kafka.cluster(3, "3.3.1").nodeNames()).hasSize(3);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Kafka.cluster(3, "3.2.3"))
        .withMessageContaining("from 3.3.1 on");
  }

  @Test
  @Tag("nightly")
  void kafka_has_the_default_features_of_its_version() {
    assertThat(search(KafkaUses.class, "default_features", 1)).startsWith("Passed 1 seed");
  }

  /** CURATOR-696. */
  @Test
  @Tag("nightly")
  void finds_the_two_leaders_of_curator() {
    assertThat(search("curator_5_6_0", 100)).startsWith("two leaders");
    assertThat(search("curator_5_7_0", SEEDS_OF_A_FIX))
        .startsWith("Passed " + SEEDS_OF_A_FIX + " seeds");
  }

  @Test
  void a_false_assertion_in_the_body_fails_and_no_file_has_the_secret_of_a_property()
      throws IOException {
    System.setProperty("shop.url", "db://h/d?password=MADEUP1");
    try {
      assertThat(search("asserts_in_its_body", 1))
          .contains("test found false", "# also give the properties", "shop.url")
          .doesNotContain("MADEUP", "not repeatable");
    } finally {
      System.clearProperty("shop.url");
    }
    try (Stream<Path> files = Files.walk(store)) {
      assertThat(files.filter(Files::isRegularFile))
          .isNotEmpty()
          .allSatisfy(
              file -> assertThat(file).content(StandardCharsets.UTF_8).doesNotContain("MADEUP"));
    }
  }

  @Test
  @Tag("nightly")
  void h2_keeps_its_commits_through_a_power_failure() {
    assertThat(search("commits_of_h2", 3)).startsWith("Passed 3 seeds");
  }

  @Test
  @Tag("nightly")
  void a_query_ends_when_a_vanished_h2_is_back() {
    assertThat(search("vanished_h2", 2)).startsWith("Passed 2 seeds");
  }

  @ParameterizedTest
  @Tag("nightly")
  @CsvSource({
    "postgres,2,postgres",
    "standby,1,postgres",
    "redis,8,redis-server",
    "etcd,1,etcd",
    "nats,1,nats-server",
    "mariadb,3,mariadbd",
    "vanished_client,3,postgres"
  })
  void starts_a_server_of_this_machine(String test, int seeds, String program) {
    needServer(program);
    String words = search(Dependencies.class, test, seeds);
    assertThat(words)
        .startsWith("Passed " + seeds + " seed")
        .doesNotContain("Warning", "ran differently");
  }

  @Test
  @Tag("nightly")
  void spring_reaches_a_redis_that_starts_later_with_kept_classes() throws IOException {
    needServer("redis-server");
    System.setProperty(
        SpringTickets.PROPERTY, SpringTickets.compile(store.resolve("tickets")).toString());
    try {
      String words = search(SpringTickets.class, "atomic", 2);
      assertThat(words).startsWith("Passed 2 seeds").doesNotContain("ran differently");
      assertThat(search(SpringTickets.class, "racing", 2)).startsWith("[twice]");
    } finally {
      System.clearProperty(SpringTickets.PROPERTY);
    }
  }

  @Test
  @Tag("nightly")
  void names_the_package_of_a_missing_program() {
    assertThat(search(Dependencies.class, "missing", 1))
        .contains("run 'apt-get install its-package'");
  }

  private static void needServer(String program) {
    Needs.that(
        Prerequisite.SERVERS,
        program.equals("postgres") ? Postgres.isInstalled() : Server.isInstalled(program),
        program + " is not installed");
  }
}
