package dev.ordeal.report.page;

import dev.ordeal.report.Quantities;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.RunStore;
import dev.ordeal.testing.HeadlessBrowser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import tools.jackson.databind.JsonNode;

/**
 * Measures the report of a trial of a million operations in a real browser: {@code PageSpeed
 * <directory>}. It says how long the page takes to be written, to be open with everything drawn,
 * and to follow a reader who scrolls and zooms.
 */
final class PageSpeed {
  private static final int TIMES = 7;

  /** Records when the last script has finished drawing. */
  private static final String WATCH =
      "new MutationObserver(function () {"
          + " if (document.documentElement.dataset.operations && !window.drawnAt) {"
          + " requestAnimationFrame(function () { window.drawnAt = performance.now(); }); }"
          + "}).observe(document, {attributes: true, subtree: true});";

  private PageSpeed() {}

  public static void main(String[] arguments) throws Exception {
    Path directory = Files.createDirectories(Path.of(arguments[0]));
    RunStore store = new RunStore(directory.resolve("runs"));
    RunDirectory run =
        store.latest("register-million").isPresent()
            ? store.latest("register-million").orElseThrow()
            : SampleRuns.million(store);
    long begun = System.nanoTime();
    HtmlReport.write(run);
    say("history of %s", Quantities.bytes(Files.size(run.history())));
    say("written in %s", Quantities.duration(System.nanoTime() - begun));
    say("page of %s", Quantities.bytes(Files.size(run.report())));
    try (HeadlessBrowser chrome = HeadlessBrowser.open(directory, 1200, 900)) {
      chrome.before(WATCH);
      double[] opened = new double[TIMES];
      for (int i = 0; i < TIMES; i++) {
        chrome.open(run.report(), "window.drawnAt");
        opened[i] = chrome.evaluate("window.drawnAt").asDouble(0);
      }
      Arrays.sort(opened);
      say(
          "%s operations open and drawn in %.0f ms (%.0f to %.0f)",
          chrome.evaluate("document.documentElement.dataset.operations").asString(""),
          opened[TIMES / 2],
          opened[0],
          opened[TIMES - 1]);
      frames(chrome, "scrolling", "scrollBy(0, n < 45 ? 60 : -60)");
      frames(
          chrome,
          "zooming",
          "document.querySelector('[data-zoom=' + (n < 12 ? 'in' : n % 2 ? 'later' : 'earlier')"
              + " + ']').click()");
      frames(chrome, "zooming out", "document.querySelector('[data-zoom=out]').click()");
    }
  }

  private static void frames(HeadlessBrowser chrome, String what, String action) throws Exception {
    JsonNode gaps = chrome.evaluate(frames(action));
    int count = gaps.size();
    say(
        "%s: a frame takes %.0f ms (90 %% within %.0f, all within %.0f)",
        what,
        gaps.path(count / 2).asDouble(0),
        gaps.path(count * 9 / 10).asDouble(0),
        gaps.path(count - 1).asDouble(0));
  }

  /** Runs an action before each frame and returns the durations of the frames in milliseconds. */
  private static String frames(String action) {
    return "new Promise(function (resolve) { var gaps = []; var last; var n = 0;"
        + " function frame(now) { if (last !== undefined) { gaps.push(now - last); } last = now;"
        + " if (++n > 90) { gaps.sort(function (a, b) { return a - b; }); resolve(gaps); return; } "
        + action
        + "; requestAnimationFrame(frame); } requestAnimationFrame(frame); })";
  }

  @SuppressWarnings("AnnotateFormatMethod")
  private static void say(String format, Object... values) {
    System.out.println(String.format(Locale.ROOT, format, values));
  }
}
