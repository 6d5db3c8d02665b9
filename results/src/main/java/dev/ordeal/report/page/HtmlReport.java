package dev.ordeal.report.page;

import dev.ordeal.history.version.StoredFormat;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.RunFigures;
import gg.jte.html.HtmlInterceptor;
import gg.jte.html.HtmlTemplateOutput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Renders a run as one HTML page that opens without a server and without network.
 *
 * <p>The page begins with the verdict from {@code verdict.json}. A section that fails to render
 * says so in its place. It changes neither the verdict nor the other sections.
 */
public final class HtmlReport {
  private static final List<Section> SECTIONS =
      List.of(
          new Section("glance", "", JteglanceGenerated::render),
          new Section("counterexample", "Counterexample", JtecounterexampleGenerated::render),
          new Section("messages", "Messages", JtemessagesGenerated::render),
          new Section("transactions", "Contradiction", JtetransactionsGenerated::render),
          new Section("involved", "Affected operations", JteaffectedGenerated::render),
          new Section("time", "Timeline", JtetimelineGenerated::render),
          new Section("availability", "Availability", JteavailabilityGenerated::render),
          new Section("faults", "Faults", JtefaultsGenerated::render),
          new Section("checkers", "Checkers", JtecheckersGenerated::render),
          new Section("keys", "Keys", JtekeysGenerated::render),
          new Section("trial", "Configuration", JtetrialGenerated::render),
          new Section("files", "Files", JtefilesGenerated::render));

  private HtmlReport() {}

  /** Renders a part of the page; the build generates one from each template. */
  private interface Template {
    void render(HtmlTemplateOutput output, HtmlInterceptor interceptor, ReportData report);
  }

  /** A part of the page; it is left out if its template renders nothing. */
  private record Section(String id, String title, Template template) {
    RenderedSection render(ReportData report) {
      PageOutput output = new PageOutput();
      try {
        template.render(output, null, report);
        return new RenderedSection(id, title, output.toString(), "");
      } catch (RuntimeException e) {
        return new RenderedSection(id, title, "", e.toString());
      }
    }
  }

  /**
   * A section as HTML.
   *
   * @param failure the reason why it could not be rendered, or empty
   */
  record RenderedSection(String id, String title, String html, String failure) {
    boolean isEmpty() {
      return html.isBlank() && failure.isEmpty();
    }
  }

  /**
   * Reads {@code trial.json}, {@code verdict.json}, {@code history.jsonl} and the nodes' logs of a
   * run, and writes its {@code report.html}. It also writes {@code figures.json}, so that a list of
   * runs does not have to read histories.
   *
   * @return the file of the page
   * @throws IOException if a file cannot be written, or the run is of a later version; a file that
   *     cannot be read is named on the page
   */
  public static Path write(RunDirectory run) throws IOException {
    StoredFormat.checkRun(run.path());
    ReportData report = ReportData.read(run);
    if (report.history() != null) {
      run.write(run.figures(), RunFigures.of(report.history(), report.availability()).json());
    }
    run.write(run.report(), page(report));
    return run.report();
  }

  /**
   * Returns the counterexample of a run as a part of another page, which needs the styles of {@link
   * PageLayout}; empty if the verdict has none. It reads only {@code verdict.json}.
   */
  public static String counterexample(RunDirectory run) {
    PageOutput output = new PageOutput();
    try {
      JtecounterexampleGenerated.render(output, null, ReportData.ofVerdict(run));
      return output.toString().strip();
    } catch (RuntimeException e) {
      return ""; // The file is damaged; the page then shows its reason alone.
    }
  }

  /** Returns the whole page. */
  static String page(ReportData report) throws IOException {
    List<RenderedSection> sections = new ArrayList<>();
    for (Section section : SECTIONS) {
      RenderedSection rendered = section.render(report);
      if (!rendered.isEmpty()) {
        sections.add(rendered);
      }
    }
    VerdictHeader verdict = VerdictHeader.of(report);
    String title = verdict.title().toLowerCase(Locale.ROOT) + " · " + report.name();
    return PageLayout.of(title, "Times are seconds since the trial began.")
        .reporting()
        .render(
            output ->
                JtereportGenerated.render(
                    (HtmlTemplateOutput) output, null, report, verdict, sections));
  }
}
