package dev.ordeal.report.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.RunStore;
import dev.ordeal.report.confirmed.Confirmation;
import dev.ordeal.report.confirmed.Suspects;
import dev.ordeal.report.confirmed.Versions;
import dev.ordeal.report.log.LogLine;
import dev.ordeal.report.log.SuspectRanking.Suspect;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page, the merged log and the Markdown report of a failure that no client saw. */
class FailureReportTests {
  @TempDir private Path directory;

  /** Returns a run without operations, whose service is killed and later exits by itself. */
  static RunDirectory failedAssertion(Path store, String reason) throws IOException {
    RunDirectory run = new RunStore(store).create("orders", Instant.EPOCH);
    run.write(
        run.trial(),
        """
        {"environment":"sim","target":"shop","targetVersion":"1.2","nodes":["app","db"],
        "command":"ordeal test --classpath %s/shop.jar"}
        """
            .formatted(store));
    run.write(run.verdict(), "{\"verdict\":\"invalid\",\"reason\":\"" + reason + "\"}");
    run.write(
        run.events(), "{\"begunAt\":\"2026-11-23T01:52:55Z\",\"environmentNanos\":1000000000}\n");
    run.write(
        run.history(),
        """
        {"index":0,"time":1000000000,"process":"nemesis","type":"invoke","f":"start-kill","value":{"strike":1,"nodes":["app"]}}
        {"index":1,"time":1000000000,"process":"nemesis","type":"info","f":"start-kill","value":{"strike":1,"nodes":["app"]}}
        """);
    Files.writeString(run.createNode("app").resolve("node.log"), "1.500000 charges order 3\n");
    Files.writeString(
        run.createNode("db").resolve("process.log"),
        "1.200000 [process] starts\n3.000000 [process] exits by itself with code 1\n4.000000 [process] starts\n");
    return run;
  }

  /** Adds lines that are harder to compress than real ones. */
  static void addLongLog(RunDirectory run, int lines) throws IOException {
    Random random = new Random(1);
    StringBuilder log = new StringBuilder();
    for (int i = 0; i < lines; i++) {
      log.append(
          String.format(
              Locale.ROOT,
              "%.6f [worker-%d] %s org.example.Replica - Request %d of session 0x%x took %d ms\n",
              1.5 + i / 1e4,
              random.nextInt(16),
              i % 1000 == 0 ? "WARN" : "INFO",
              i,
              random.nextLong(),
              random.nextInt(500)));
    }
    Files.writeString(run.createNode("db").resolve("node.log"), log);
  }

  @Test
  @Tag("checkers")
  void tells_a_failure_without_operations_with_its_faults_exits_and_logs() throws IOException {
    RunDirectory run = failedAssertion(directory, "Order 3 was charged twice.");

    String page = Files.readString(HtmlReport.write(run));

    assertThat(page)
        .containsSubsequence(
            "Invalid</h1><p>shop 1.2", "Kill app", "db: down", "db exits by itself")
        .doesNotContain("could not be rendered", "cannot be shown");
    assertThat(HtmlReport.markdown(run))
        .content(UTF_8)
        .contains(
            """
                       app db
              0.200 s  |   +    Start db
              1.000 s  x   |    Kill app
              2.000 s      x    db exits by itself
              3.000 s      +    Start db
              3.000 s      |    Order 3 was charged twice.
            """);
    assertThat(HtmlReport.mergedLog(run))
        .content(UTF_8)
        .contains("   0.500 s app INFO   charges order 3\n   1.000 s -   FAULT  Kill app\n");
  }

  @Test
  void draws_the_first_line_of_a_process_after_its_start_and_no_common_line() throws IOException {
    RunDirectory run = failedAssertion(directory, "Lost.");
    Files.writeString(run.nodes().resolve("db/node.log"), "5.000000 goes on\n");
    LogLine rounded = new LogLine(2_999_999_100L, "db", LogLine.Level.INFO, "", "a gap", "");
    LogLine common = new LogLine(0, "app", LogLine.Level.INFO, "", "hello", "");
    List<Suspect> lines =
        List.of(new Suspect(rounded, 1, 0, 0, 0), new Suspect(common, 1, 3, 3, 3));
    new Suspects("target shop", List.of(), 4, lines).write(run);

    HtmlReport.write(run);

    assertThat(HtmlReport.markdown(run))
        .content(UTF_8)
        .containsSubsequence(
            "+    Start db", "exits", "+    Start db", "[suspect 1] db: a gap", "in 3 of 4")
        .doesNotContain("[suspect 2]");
  }

  @Test
  void shows_what_real_processes_and_other_versions_did() throws IOException {
    RunDirectory run = failedAssertion(directory, "Lost.");
    new Confirmation(
            "local",
            List.of(new Confirmation.Try(true, "It lost 3.", List.of(), "../b")),
            List.of())
        .write(run);
    new Versions(List.of(new Versions.Tried("1.1", Versions.Outcome.PASSES, 3, "three seeds")))
        .write(run);

    for (Path file : List.of(HtmlReport.write(run), HtmlReport.markdown(run))) {
      assertThat(file)
          .content(UTF_8)
          .contains("confirmed in 1 of 1 try on local", "It lost 3.", "three seeds");
    }
    assertThat(HtmlReport.markdown(run))
        .content(UTF_8)
        .contains("Result: no version was seen to fail.");
  }

  @Test
  void the_report_to_send_has_no_path_of_this_machine() throws IOException {
    String home = System.getProperty("user.home");
    RunDirectory run =
        failedAssertion(
            directory,
            "No file:%s/a_b/c.db, (%s) or %s/x.txt for /locks/3 at /10.0.0.1:80."
                .formatted(directory, home, System.getProperty("user.dir")));

    HtmlReport.write(run);

    assertThat(HtmlReport.markdown(run))
        .content(UTF_8)
        .contains("No file:…/c.db, (…) or …/x.txt for /locks/3 at /10.0.0.1:80.", "…/shop.jar")
        .doesNotContain(directory.getFileName().toString(), System.getProperty("user.dir"));
  }

  @Test
  void the_report_to_send_has_no_path_with_blanks_and_no_password() throws IOException {
    Path folder = Files.createDirectories(directory.resolve("Top Client (2)/their data"));
    String reason = "No %s/gone/c.db in it, with password=abc1 or secret: s3 at db://u:pw2@n1/x.";

    RunDirectory run = failedAssertion(directory, reason.formatted(folder));
    HtmlReport.write(run);

    assertThat(HtmlReport.markdown(run))
        .content(UTF_8)
        .contains(
            "No …/c.db in it, with password=\\[masked] or secret: \\[masked] at db://u:\\[masked]@n1/x.")
        .doesNotContain("Client", "their", "abc1", "s3", "pw2");
  }

  @Test
  void names_the_command_that_writes_a_damaged_file_again() throws IOException {
    RunDirectory run = failedAssertion(directory, "Lost.");
    run.write(run.path().resolve("suspects.json"), "{\"format\":1}");

    assertThat(HtmlReport.write(run)).content(UTF_8).contains("write it again with explain");
  }

  @Test
  @Tag("checkers")
  void a_page_with_a_hundred_thousand_lines_has_less_than_five_megabytes() throws IOException {
    RunDirectory run = failedAssertion(directory, "Lost.");
    addLongLog(run, 100_000);

    Path page = HtmlReport.write(run);

    assertThat(Files.size(page)).isLessThan(5_000_000);
    assertThat(page).content(UTF_8).doesNotContain("no room for");
  }

  @Test
  @Tag("checkers")
  void the_heal_that_a_standstill_sets_off_is_not_among_its_steps() throws IOException {
    RunDirectory run = failedAssertion(directory, "No answer.");
    run.write(
        run.events(),
        Files.readString(run.events())
            + "{\"time\":9000000000,\"broken\":\"it serves\",\"standstill\":true}\n");
    run.write(
        run.history(),
        Files.readString(run.history())
            + """
            {"index":2,"time":9000000000,"process":"nemesis","type":"invoke","f":"stop-kill","value":{"strike":1,"nodes":["app"]}}
            {"index":3,"time":9000000000,"process":"nemesis","type":"info","f":"stop-kill","value":{"strike":1,"nodes":["app"]}}
            """);

    assertThat(HtmlReport.write(run))
        .content(UTF_8)
        .containsSubsequence("1 step after the failure", "Start app");
  }

  @Test
  void tells_at_which_event_a_fault_landed() throws IOException {
    RunDirectory run = failedAssertion(directory, "Lost.");
    String trap = "{\"time\":1000000000,\"node\":\"app\",\"trap\":\"before fsync log\"}\n";
    run.write(run.events(), Files.readString(run.events()) + trap);

    HtmlReport.write(run);

    assertThat(HtmlReport.markdown(run))
        .content(UTF_8)
        .containsSubsequence("app is just before fsync log", "Kill app");
  }

  @Test
  void names_a_damaged_file_of_moments() throws IOException {
    RunDirectory run = failedAssertion(directory, "Lost.");
    run.write(run.events(), Files.readString(run.events()) + "{\"tim");

    assertThat(HtmlReport.write(run))
        .content(UTF_8)
        .contains("moments.jsonl is damaged; this page shows its beginning.", "db exits by itself");
  }
}
