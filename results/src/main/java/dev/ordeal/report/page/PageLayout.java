package dev.ordeal.report.page;

import gg.jte.Content;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The frame of every HTML page: title, content security policy, styles, scripts and footer. A page
 * is one file. It brings its styles and scripts along, and its policy allows exactly these scripts
 * and no request to anywhere else.
 *
 * @param title the title, as data
 * @param footer the last line of the page, as data
 * @param navigation links above the page, or null
 * @param styles style sheets of ours
 * @param formTarget where forms may be sent, as a content security policy says it
 * @param headScript a script that runs before the page is shown, or empty
 * @param data the data for the scripts, as JSON, or empty
 * @param scripts scripts that run when the page is complete
 */
public record PageLayout(
    String title,
    String footer,
    Content navigation,
    String styles,
    String formTarget,
    String headScript,
    String data,
    List<String> scripts) {

  /**
   * Returns the layout of a page without scripts and forms.
   *
   * @throws IOException if the style sheet is missing on the class path
   */
  public static PageLayout of(String title, String footer) throws IOException {
    return new PageLayout(
        title + " · Ordeal", footer, null, PageAssets.styles(), "'none'", "", "", List.of());
  }

  /** Adds links above the page and styles, and allows forms that lead back to the server. */
  public PageLayout served(Content links, String moreStyles) {
    return new PageLayout(
        title, footer, links, styles + moreStyles, "'self'", headScript, data, scripts);
  }

  /**
   * Adds the plotting library and a script that draws data with it.
   *
   * @param plotted records, which the script finds as JSON in the element {@code plot-data}
   * @throws IOException if the library is missing on the class path
   */
  public PageLayout plotting(Object plotted, String script) throws IOException {
    return withScripts(ScriptData.json(plotted), List.of(PageAssets.uplotScript(), script));
  }

  /** Adds the scripts of the report. */
  PageLayout reporting() throws IOException {
    return withScripts(
        "",
        List.of(
            PageAssets.counterexampleScript(),
            PageAssets.timelineScript(),
            PageAssets.logScript()));
  }

  private PageLayout withScripts(String json, List<String> added) throws IOException {
    return new PageLayout(
        title,
        footer,
        navigation,
        PageAssets.uplotStyles() + styles,
        formTarget,
        PageAssets.errorScript(),
        json,
        added);
  }

  /** Returns the whole document around this content. */
  public String render(Content main) {
    PageOutput output = new PageOutput();
    JtepageGenerated.render(output, null, this, main);
    return output.toString();
  }

  /** Allows the page's scripts by their hashes, inline styles, and nothing from anywhere else. */
  String policy() {
    List<String> hashes = new ArrayList<>();
    if (!headScript.isEmpty()) {
      hashes.add(PageAssets.hash(headScript));
    }
    scripts.forEach(script -> hashes.add(PageAssets.hash(script)));
    return "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; form-action "
        + formTarget
        + (hashes.isEmpty() ? "" : "; script-src ")
        + hashes.stream().collect(Collectors.joining(" "));
  }
}
