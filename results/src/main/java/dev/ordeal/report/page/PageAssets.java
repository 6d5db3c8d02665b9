package dev.ordeal.report.page;

import dev.ordeal.history.text.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Loads the styles and scripts of pages from the class path: ours and those of uPlot. */
final class PageAssets {
  private static final Map<String, String> TEXTS = new ConcurrentHashMap<>();

  private PageAssets() {}

  static String styles() throws IOException {
    return read("colors.css")
        + read("report.css")
        + read("diagram.css")
        + read("drawing.css")
        + read("story.css");
  }

  /** Returns the styles of a diagram that stands alone as an SVG file. */
  static String pictureStyles() throws IOException {
    return read("colors.css") + read("diagram.css") + read("picture.css");
  }

  static String uplotStyles() throws IOException {
    return read("uplot/uPlot.min.css");
  }

  /** Returns the script that reports errors of the other scripts; it must run first. */
  static String errorScript() throws IOException {
    return read("errors.js");
  }

  /** Returns the script that scrolls the counterexample into view. */
  static String counterexampleScript() throws IOException {
    return read("counterexample.js");
  }

  static String logScript() throws IOException {
    return read("log.js");
  }

  /** Returns the plotting library with its licence. */
  static String uplotScript() throws IOException {
    String licence = read("uplot/LICENSE").replace("*/", "* /");
    return "/*!\n" + licence + "*/\n" + read("uplot/uPlot.iife.min.js");
  }

  /** Returns the plotting library and the timeline that uses it. */
  static String timelineScript() throws IOException {
    // The timeline comes last, because it sends events to the other two as soon as it runs.
    return uplotScript() + read("operations.js") + read("nodes.js") + read("timeline.js");
  }

  /** Returns the expression with which a content security policy allows exactly this script. */
  static String hash(String script) {
    return "'sha256-" + Base64.getEncoder().encodeToString(Sha256.of(script)) + "'";
  }

  private static String read(String resource) throws IOException {
    if (!TEXTS.containsKey(resource)) {
      try (InputStream in = open(resource)) {
        // Browsers read CR LF as LF before they hash a script, so we do too.
        TEXTS.put(
            resource, new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n"));
      }
    }
    return TEXTS.get(resource);
  }

  private static InputStream open(String resource) throws IOException {
    InputStream in = PageAssets.class.getResourceAsStream(resource);
    if (in == null) {
      throw new IOException(resource + " is not on the class path");
    }
    return in;
  }
}
