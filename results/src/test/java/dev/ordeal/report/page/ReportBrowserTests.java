package dev.ordeal.report.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.RunStore;
import dev.ordeal.report.SampleHistory;
import dev.ordeal.testing.HeadlessBrowser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Opens pages in a real browser, where there is one, and looks at what its scripts made of them.
 */
@Tag("checkers")
class ReportBrowserTests {
  /** True when the scripts have drawn everything, or one of them has failed. */
  private static final String DONE =
      "document.documentElement.dataset.plots"
          + " || document.documentElement.dataset.scriptErrors !== '0'";

  @TempDir private static Path profiles;
  private static HeadlessBrowser chrome;

  @TempDir private Path directory;

  @BeforeAll
  static void open_the_browser() throws Exception {
    chrome = HeadlessBrowser.open(profiles, 1200, 900);
  }

  @AfterAll
  static void close_the_browser() {
    if (chrome != null) {
      chrome.close();
    }
  }

  @Test
  void draws_both_plots_and_every_fault() throws Exception {
    String dom = dom(SampleRuns.valid(store()));

    assertThat(dom).contains("data-script-errors=\"0\"").contains("data-plots=\"2\"");
    assertThat(dom.split("<canvas", -1)).hasSize(4);
    assertThat(dom.split("class=\"fault", -1)).hasSize(1 + SampleHistory.STRIKES.size());
    assertThat(dom).contains("<div id=\"timeline\">");
  }

  @Test
  void ignores_scripts_in_data() throws Exception {
    String dom = dom(SampleRuns.hostile(store()));

    assertThat(dom).contains("data-script-errors=\"0\"").contains("data-plots=\"2\"");
    assertThat(dom).doesNotContain("data-owned").doesNotContain("<img");
  }

  @Test
  void draws_a_trial_without_successes() throws Exception {
    RunDirectory run = SampleRuns.invalid(store());
    Files.delete(run.history());
    Files.writeString(
        run.history(),
        """
        {"index":0,"time":1000,"process":0,"type":"invoke","f":"read","key":"x","value":null}
        {"index":1,"time":2000000,"process":0,"type":"info","f":"read","key":"x","value":null}
        """);

    assertThat(dom(run)).contains("data-script-errors=\"0\"").contains("data-plots=\"2\"");
  }

  @Test
  void reports_a_failing_script() throws Exception {
    RunDirectory run = SampleRuns.valid(store());
    HtmlReport.write(run);
    String page = Files.readString(run.report());
    run.write(run.report(), page.replaceAll("\\{\"end\":[0-9.]+,\"levels\":", "{\"end\":1,\"x\":"));

    String dom = opened(run);

    assertThat(dom).contains("data-script-errors=\"1\"").doesNotContain("data-plots");
    assertThat(dom).contains("The verdict is not affected.").contains(">Valid</h1>");
  }

  @Test
  void jumps_to_the_first_error_and_focuses_it() throws Exception {
    RunDirectory run = SampleRuns.invalid(store());
    SampleRuns.note(run);
    HtmlReport.write(run);
    chrome.size(1200, 900);
    chrome.open(run.report(), "document.documentElement.dataset.operations");

    chrome.click("a.jump");

    assertThat(chrome.evaluate("document.activeElement.textContent").asString(""))
        .contains("Process 4 read 1 between 12.346 s and 12.349 s.");
    assertThat(
            chrome
                .evaluate(
                    "(function () { var r ="
                        + " document.getElementById('first-error').getBoundingClientRect(); return"
                        + " r.top >= 0 && r.bottom <= innerHeight; })()")
                .asBoolean(false))
        .isTrue();
    assertThat(chrome.evaluate("document.getElementById('interval').textContent").asString(""))
        .startsWith("12.336 – 12.356 s");
    assertThat(chrome.errors()).isEmpty();
    assertThat(chrome.evaluate("document.documentElement.dataset.scriptErrors").asString(""))
        .isEqualTo("0");
  }

  @Test
  void filters_a_long_log_by_node_level_and_text_and_keeps_the_faults() throws Exception {
    RunDirectory run = FailureReportTests.failedAssertion(directory, "Lost.");
    FailureReportTests.addLongLog(run, 10_000);
    chrome.open(HtmlReport.write(run), "document.documentElement.dataset.log");

    assertThat(filtered("level", "2")).startsWith("15 of 10,008 lines").contains("Kill app");
    assertThat(filtered("text", "request 7000 ")).startsWith("5 of").contains("1.200 db WARN");
    assertThat(filtered("node", "app")).startsWith("4 of");
    assertThat(chrome.errors()).isEmpty();
  }

  private static String filtered(String field, String value) throws Exception {
    return chrome
        .evaluate(
            ("var field = document.getElementById('log-%s'); field.value = '%s';"
                    + " field.dispatchEvent(new Event('input', {bubbles: true}));"
                    + " document.getElementById('log-count').textContent"
                    + " + document.getElementById('log-lines').textContent")
                .formatted(field, value))
        .asString("");
  }

  @Test
  void jumps_to_the_affected_operations_if_there_is_no_counterexample() throws Exception {
    RunDirectory run = SampleRuns.lostElement(store());
    HtmlReport.write(run);
    chrome.open(run.report(), "document.documentElement.dataset.operations");

    chrome.click("a.jump");

    assertThat(chrome.evaluate("document.activeElement.textContent").asString(""))
        .isEqualTo("Lost: 1 without a fault.");
    assertThat(chrome.evaluate("document.documentElement.dataset.scriptErrors").asString(""))
        .isEqualTo("0");
  }

  @Test
  void shows_the_operation_under_the_pointer() throws Exception {
    RunDirectory run = SampleRuns.invalid(store());
    Files.writeString(
        run.history(),
        """
        {"index":0,"time":1000000000,"process":3,"type":"invoke","f":"cas","key":"<k>","value":[1,9007199254740993],"node":"n2"}
        {"index":1,"time":3000000000,"process":3,"type":"ok","f":"cas","key":"<k>","value":[1,9007199254740993]}
        {"index":2,"time":4000000000,"process":3,"type":"invoke","f":"read","key":"x","value":null}
        {"index":3,"time":4500000000,"process":3,"type":"info","f":"read","key":"x","value":null}
        {"index":4,"time":5000000000,"process":8,"type":"invoke","f":"write","key":"x","value":"a"}
        """);
    HtmlReport.write(run);
    chrome.size(800, 900);
    chrome.open(run.report(), "document.documentElement.dataset.operations");
    assertThat(chrome.evaluate("document.documentElement.dataset.operations").asString(""))
        .isEqualTo("3");
    double width = chrome.evaluate("document.getElementById('operations').clientWidth").asDouble(0);

    chrome.point("#operations", 52 + (width - 72) * 2 / 5, 8);

    assertThat(
            chrome.evaluate("document.getElementById('operation-words').textContent").asString(""))
        .isEqualTo("process 3 on n2: cas <k> 1→9007199254740993 · ok · 1.000 – 3.000 s (2.000 s)");
    chrome.point("#operations", 52 + (width - 72) * 4.25 / 5, 8);
    assertThat(
            chrome.evaluate("document.getElementById('operation-words').textContent").asString(""))
        .startsWith("process 3 on n2: read x · unknown outcome · 4.000 – 4.500 s");
    assertThat(chrome.errors()).isEmpty();
  }

  @Tag("nightly")
  @Test
  void fits_every_screen_and_fills_every_canvas() throws Exception {
    Map<String, RunDirectory> runs = new LinkedHashMap<>();
    runs.put("valid", SampleRuns.valid(store()));
    runs.put("invalid", SampleRuns.invalid(store()));
    runs.put("hostile", SampleRuns.hostile(store()));
    for (RunDirectory run : runs.values()) {
      SampleRuns.note(run);
      HtmlReport.write(run);
    }
    for (HeadlessBrowser.Screen screen : HeadlessBrowser.Screen.values()) {
      chrome.on(screen);
      for (Map.Entry<String, RunDirectory> run : runs.entrySet()) {
        String what = "report-" + run.getKey() + "-" + screen.name().toLowerCase(Locale.ROOT);
        chrome.open(run.getValue().report(), "document.documentElement.dataset.operations");

        chrome.picture(what);

        assertThat(chrome.sticksOut()).as("what sticks out of " + what).isZero();
        assertThat(chrome.canvases())
            .as("canvases of %s, and how many are blank", what)
            .last()
            .isEqualTo(0);
        assertThat(chrome.canvases().get(0)).as("canvases of " + what).isGreaterThanOrEqualTo(3);
        assertThat(chrome.errors()).as(what).isEmpty();
      }
    }
  }

  private static String dom(RunDirectory run) throws Exception {
    HtmlReport.write(run);
    return opened(run);
  }

  private static String opened(RunDirectory run) throws Exception {
    chrome.size(1200, 900);
    chrome.open(run.report(), DONE);
    return chrome.dom();
  }

  private RunStore store() {
    return new RunStore(directory.resolve("runs"));
  }
}
