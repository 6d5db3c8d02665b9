package dev.ordeal.harness.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.RunLock;
import dev.ordeal.report.RunStore;
import dev.ordeal.report.page.SearchPage;
import dev.ordeal.report.search.SearchRecord;
import dev.ordeal.testing.Needs;
import dev.ordeal.testing.Prerequisite;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Requests the pages of a run store and checks their texts. */
class RunStoreServerTests {
  private static final String LATE = "20261201T020000.000Z";

  @TempDir private Path directory;
  private SampleStore sample;
  private RunStoreServer serving;

  @BeforeEach
  void serve() throws IOException {
    sample = new SampleStore(Files.createDirectory(directory.resolve("runs")));
    serving = RunStoreServer.start(sample.store().root(), 0);
  }

  @AfterEach
  void close() {
    serving.close();
  }

  /** Returns the page without the spaces between its elements, which browsers do not show. */
  private String page(String path) throws IOException {
    return file(path).replaceAll(">\\s+<", "><");
  }

  private String file(String path) throws IOException {
    RawHttp answer = RawHttp.get(serving.address(), path);
    assertThat(answer.status()).as(path).isEqualTo(200);
    return answer.text();
  }

  private List<JsonNode> runs(String query) throws IOException {
    List<JsonNode> runs = new ArrayList<>();
    JsonMapper.builder()
        .build()
        .readTree(page("/api/runs" + query))
        .path("runs")
        .forEach(runs::add);
    return runs;
  }

  private List<String> values(String query, String field) throws IOException {
    return runs(query).stream().map(run -> run.path(field).asString("")).toList();
  }

  @Test
  void lists_searches_and_serves_their_pages() throws IOException {
    RunDirectory search = SearchRecord.createDirectory(sample.store().root(), "mine");
    new SearchPage(SearchRecord.notRun("mine", List.of("no <JDK>")), search).write();
    Files.writeString(
        SearchRecord.createDirectory(sample.store().root(), "later").path().resolve("search.json"),
        "{\"format\": 2}");
    String link = "/store/searches/mine/" + search.path().getFileName() + "/index.html";

    assertThat(page("/searches"))
        .contains(link, "harness error", "search version 2 is from a later Ordeal");
    assertThat(page(link)).contains("no &lt;JDK&gt;");
    assertThat(runs("")).isEmpty();
  }

  @Test
  void explains_how_to_fill_an_empty_store() throws IOException {
    assertThat(page("/")).contains("The run store is empty");
    assertThat(page("/nights")).contains("The run store has no nightly runs yet");
    assertThat(page("/experiments")).contains("The run store has no experiments yet");
    assertThat(runs("")).isEmpty();
  }

  @Test
  void a_run_of_a_later_version_is_unreadable_and_the_others_are_listed() throws IOException {
    sample.runs(3);
    RunDirectory later = sample.store().list().get(0);
    Files.writeString(later.trial(), "{\"version\": 2, \"novelty\": 1}");
    Files.writeString(later.history(), "");
    String address = later.trialName() + "/" + later.path().getFileName();
    String reason =
        "trial.json: run store version 2 is from a later Ordeal; this build reads version 1.";

    assertThat(page("/")).contains("3 runs", "This run is unreadable: " + reason);
    assertThat(values("", "verdict")).hasSize(3).containsOnlyOnce("damaged");
    assertThat(page("/run/" + address)).contains(reason).doesNotContainIgnoringCase("novelty");
    RawHttp report = RawHttp.get(serving.address(), "/report/" + address);
    assertThat(report.status()).isEqualTo(422);
    assertThat(report.text()).contains(reason);
  }

  @Test
  @SuppressWarnings("try")
  void lists_damaged_runs() throws IOException {
    sample.runs(3);
    sample.damaged();

    String page = page("/");

    assertThat(page)
        .contains("8 runs")
        .contains("verdict.json is not valid JSON: ")
        .contains("trial.json is not valid JSON: ")
        .contains("verdict.json is not a JSON object. figures.json is not of version 1.")
        .contains("trial.json does not exist.")
        .contains("last written ");
    Map<String, String> verdicts = new TreeMap<>();
    for (JsonNode run : runs("")) {
      verdicts.put(run.path("name").asString(""), run.path("verdict").asString(""));
    }
    assertThat(verdicts)
        .containsEntry("truncated", "damaged")
        .containsEntry("odd", "damaged")
        .containsEntry("empty", "damaged")
        .containsEntry("running", "no verdict")
        .containsEntry("no-plan", "valid")
        .containsEntry("trial-0", "valid");
    for (String name : List.of("truncated", "odd", "empty", "running", "no-plan")) {
      assertThat(page("/run/" + name + "/" + LATE)).contains("Download as ZIP");
    }
    assertThat(page("/run/running/" + LATE)).contains("The trial was interrupted");
    RunDirectory running = sample.store().find("running", LATE).orElseThrow();
    try (RunLock lock = RunLock.on(running)) {
      assertThat(page("/run/running/" + LATE)).contains("The trial is still running");
    }
    assertThat(page("/compare?run=empty/" + LATE + "&run=odd/" + LATE))
        .contains("trial.json does not exist.", "has no figures.json");
  }

  @Test
  void shows_a_store_of_jepsen_and_draws_its_histories() throws IOException {
    Path run = sample.store().root().resolve("etcd 100%/20240105T101500.123+0100");
    Files.createDirectories(run);
    Files.writeString(run.resolve("results.edn"), "{:linear {:valid? false}, :valid? false}");
    Files.writeString(
        run.resolve("history.edn"),
        """
        {:process 0, :type :invoke, :f :write, :value 1}
        {:process 0, :type :ok, :f :write, :value 1}
        {:process 0, :type :invoke, :f :read, :value nil}
        {:process 0, :type :ok, :f :read, :value 2}
        """);
    String address = "/etcd%20100%25/20240105T101500.123%2B0100";

    assertThat(page("/")).contains("href=\"/run" + address + "\"", "by these checkers: linear.");
    assertThat(page("/run" + address))
        .contains("href=\"/report" + address + "\"", "href=\"/store" + address + "/history.edn\"");
    assertThat(page("/report" + address)).contains("Value never written", "✗ read → 2");
    assertThat(file("/store" + address + "/results.edn")).startsWith("{:linear");
    Files.writeString(
        run.resolve("history.edn"), "{:process 0, :type :invoke, :f :transfer, :value 1}");
    assertThat(page("/report" + address)).contains("No verdict: ").contains("--checker bank");
    assertThat(run).isDirectoryNotContaining("glob:**html");
  }

  @Test
  void judges_the_independent_keys_of_jepsen_each_for_itself() throws IOException {
    Path run = sample.store().root().resolve("keys/20240105T101500.123+0100");
    Files.createDirectories(run);
    Files.writeString(
        run.resolve("history.edn"),
        """
        {:process 0, :type :invoke, :f :write, :value [1 7]}
        {:process 0, :type :ok, :f :write, :value [1 7]}
        {:process 0, :type :invoke, :f :write, :value [2 8]}
        {:process 0, :type :ok, :f :write, :value [2 8]}
        {:process 0, :type :invoke, :f :read, :value [1 nil]}
        {:process 0, :type :ok, :f :read, :value [1 7]}
        """);

    assertThat(page("/report/keys/20240105T101500.123%2B0100"))
        .contains("Linearizable")
        .doesNotContain("Stale read");
  }

  @Test
  void lists_other_trials_if_one_is_unreadable() throws IOException {
    sample.runs(3);
    Path closed = sample.store().root().resolve("trial-1");
    Files.setPosixFilePermissions(closed, Set.of());
    try {
      Needs.that(
          Prerequisite.ORDINARY_USER, !Files.isReadable(closed), "root may look into everything");

      assertThat(page("/")).contains("2 runs", "cannot list " + closed + ": permission denied.");
    } finally {
      Files.setPosixFilePermissions(closed, PosixFilePermissions.fromString("rwx------"));
    }
  }

  @Test
  void searches_filters_and_sorts_by_the_query() throws IOException {
    sample.runs(60);

    assertThat(values("?verdict=invalid", "verdict")).isNotEmpty().containsOnly("invalid");
    assertThat(values("?workload=queue&environment=sim", "workload"))
        .isNotEmpty()
        .containsOnly("queue");
    assertThat(values("?target=paxos", "name")).hasSize(60);
    assertThat(values("?target=other", "name")).isEmpty();
    assertThat(values("?q=TRIAL-3%20nothing+wrote", "name")).isNotEmpty().containsOnly("trial-3");
    assertThat(values("?q=seed+1042", "seed")).containsExactly("1042");
    assertThat(values("", "started")).isSortedAccordingTo((a, b) -> b.compareTo(a));
    assertThat(values("?sort=started&order=up", "started")).isSorted();
    assertThat(values("?sort=name", "name")).isSorted();
    assertThat(values("?sort=verdict", "verdict").get(0)).isEqualTo("invalid");
    assertThat(values("?sort=recovery", "recoverySeconds").get(0)).isEqualTo("never");
    for (String field : List.of("okRate", "okPerSecond", "checkerMillis")) {
      String column =
          Map.of("okRate", "ok", "okPerSecond", "throughput").getOrDefault(field, "checker");
      assertThat(
              runs("?sort=" + column + "&order=up").stream()
                  .map(run -> run.path(field).asDouble(0))
                  .toList())
          .as(column)
          .isSorted();
    }
  }

  @Test
  void sorts_runs_without_a_figure_last_in_both_directions() throws IOException {
    sample.runs(5);
    sample.damaged();

    for (String order : List.of("up", "down")) {
      List<String> names = values("?sort=throughput&order=" + order, "name");

      assertThat(names.subList(names.size() - 3, names.size()))
          .as(order)
          .containsExactlyInAnyOrder("empty", "odd", "running");
    }
  }

  @Test
  void keeps_the_query_on_every_page_of_a_long_list() throws IOException {
    sample.runs(250);

    assertThat(page("/?q=trial"))
        .contains("250 runs, page 1 of 3")
        .contains("href=\"/?q=trial&amp;page=2\"");
    String second = page("/?q=trial&page=2&sort=name");
    assertThat(second)
        .contains("href=\"/?q=trial&amp;page=1&amp;sort=name\"")
        .contains("href=\"/?q=trial&amp;page=3&amp;sort=name\"")
        .contains("href=\"/?q=trial&amp;sort=name&amp;order=down\"");
    assertThat(second.split("<tr><td class=\"selection\"", -1)).hasSize(101);
    assertThat(page("/?page=99")).contains("page 3 of 3");
    assertThat(page("/?page=x&sort=colour"))
        .contains("Unknown column \"colour\". The newest run comes first.")
        .contains("Unknown page \"x\". This is the first page.");
  }

  @Test
  void notices_changes_of_the_store() throws IOException {
    sample.runs(2);
    assertThat(values("?verdict=valid", "name")).hasSize(2);
    RunDirectory run = sample.store().latest().orElseThrow();

    run.write(run.verdict(), "{\"verdict\":\"unknown\",\"reason\":\"another\"}");
    assertThat(values("?verdict=unknown", "reason")).containsExactly("another");
    Files.delete(run.verdict());
    assertThat(values("?verdict=no+verdict", "name")).hasSize(1);
    sample.run("new", SampleStore.STARTED.plus(Duration.ofDays(9)), "valid", 1);
    assertThat(values("", "name")).hasSize(3);
  }

  @Test
  void escapes_the_texts_of_a_run() throws IOException {
    RunDirectory run = sample.hostile();
    String id = "hostile/" + run.path().getFileName();

    for (String path :
        List.of(
            "/", "/run/" + id, "/compare?run=" + id + "&run=" + id, "/?q=<script>&verdict=<b>")) {
      String page = page(path.replace("<", "%3C").replace(">", "%3E"));
      assertThat(page).as(path).doesNotContain("<img", "<script>document", "<b>");
    }
    String log =
        "nodes/n1/%3Cimg%20src%3Dx%20onerror%3Dboom%28%29%3E%26%2541%20"
            + URLEncoder.encode(SampleStore.LETTER, StandardCharsets.UTF_8)
            + ".log";
    assertThat(page("/run/" + id)).contains(log);
    assertThat(page("/store/" + id + "/" + log)).isEqualTo("odd name\n");
  }

  @Test
  void compares_settings_then_verdicts_then_figures() throws IOException {
    sample.runs(4);
    List<String> ids = values("?sort=started&order=up", "run");

    String page = page("/compare?run=" + ids.get(0) + "&run=" + ids.get(3));

    assertThat(page)
        .containsSubsequence(
            "Configuration differences",
            "<th scope=\"row\">Workload: keys</th>",
            "5</td>",
            "10</td>",
            "<th scope=\"row\">Nemesis</th>",
            "none</td>",
            "partition,kill,pause</td>",
            "Common settings (",
            "Verdicts",
            "valid</span>",
            "invalid</span>",
            "Figures",
            "<th scope=\"row\">Checker time</th>",
            "20.0 ms</td>",
            "23.0 ms</td>",
            "+3.00 ms (× 1.15)</td>");
    assertThat(page("/compare?run=" + ids.get(0) + "&run=" + ids.get(0)))
        .contains("Both runs have the same configuration.");
    assertThat(RawHttp.get(serving.address(), "/compare?run=" + ids.get(0)).status())
        .isEqualTo(400);
    assertThat(RawHttp.get(serving.address(), "/compare?run=" + ids.get(0)).text())
        .contains("Select two runs in the list, not 1.");
  }

  @Test
  void plots_nights_and_names_unreadable_ones() throws IOException {
    sample.nights(10);
    RunStore nights = new RunStore(sample.store().root().resolve("nights"));
    RunDirectory newest = nights.latest().orElseThrow();
    Files.writeString(newest.path().resolve("night.json"), "{\"version\":1,");

    String page = page("/nights");

    assertThat(page)
        .contains("night.json cannot be read: Unexpected end-of-input")
        .contains("1 invalid, 5 valid")
        .contains("\"label\":\"paxos register kill:all sim\"")
        .contains("never</td>");
    assertThat(page("/nights?cell=paxos+register+none+sim"))
        .doesNotContain("\"label\":\"paxos register kill:all sim\"");
    assertThat(page("/nights?night=other")).contains("The run store has no nightly run \"other\".");
    assertThat(page("/store/nights/example/latest/index.html")).contains("night");
  }

  @Test
  void packs_a_run_and_names_the_missing_files() throws IOException {
    RunDirectory run = sample.run("a", SampleStore.STARTED, "valid", 1);
    Files.writeString(run.history(), "x\n".repeat(200_000));
    Files.createSymbolicLink(run.path().resolve("link"), directory);
    String name = "a-" + run.path().getFileName();

    RawHttp answer = RawHttp.get(serving.address(), "/zip/a/" + run.path().getFileName() + ".zip");

    assertThat(answer.headers())
        .containsEntry("content-type", "application/zip")
        .containsEntry("content-disposition", "attachment; filename=\"" + name + ".zip\"")
        .containsEntry("transfer-encoding", "chunked");
    Map<String, String> files = unzip(answer.unchunked().orElseThrow());
    assertThat(files.keySet())
        .containsExactlyInAnyOrder(
            name + "/figures.json",
            name + "/history.jsonl",
            name + "/left-out.txt",
            name + "/nodes/n1/node.log",
            name + "/report.html",
            name + "/trial.json",
            name + "/verdict.json");
    assertThat(files).containsEntry(name + "/history.jsonl", Files.readString(run.history()));
    assertThat(files.get(name + "/left-out.txt")).endsWith("\nlink\n");
  }

  @Test
  void does_not_finish_a_zip_if_a_file_disappears() throws IOException {
    RunDirectory run = sample.run("a", SampleStore.STARTED, "valid", 1);
    RunZip zip = RunZip.of(run);
    Files.delete(run.verdict());
    ByteArrayOutputStream out = new ByteArrayOutputStream();

    assertThatIOException().isThrownBy(() -> zip.writeTo(out));

    assertThat(out.toString(StandardCharsets.ISO_8859_1)).doesNotContain("PK\u0005\u0006");
  }

  /** Reads the ZIP file by its central directory, as tools do. */
  private Map<String, String> unzip(byte[] bytes) throws IOException {
    Map<String, String> files = new TreeMap<>();
    Path file = Files.write(directory.resolve("run.zip"), bytes);
    try (ZipFile zip = new ZipFile(file.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        byte[] content = zip.getInputStream(entry).readAllBytes();
        files.put(entry.getName(), new String(content, StandardCharsets.UTF_8));
      }
    }
    return files;
  }

  @Test
  void refuses_a_missing_store_and_a_used_port() throws IOException {
    assertThatThrownBy(() -> RunStoreServer.start(directory.resolve("none"), 0))
        .isInstanceOf(MissingStoreException.class)
        .hasMessage("the run store does not exist: " + directory.resolve("none"));
    int taken = serving.address().getPort();
    assertThatIOException()
        .isThrownBy(() -> RunStoreServer.start(directory, taken))
        .withMessageStartingWith("cannot listen on 127.0.0.1:" + taken + ": ")
        .withMessageEndingWith("; use --port 0 for any free port");
  }
}
