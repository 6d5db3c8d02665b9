package dev.ordeal.report.page;

import dev.ordeal.history.version.StoredFormat;
import dev.ordeal.report.RunDirectory;
import dev.ordeal.report.RunFigures;
import dev.ordeal.report.search.Diagnosis;
import gg.jte.html.HtmlInterceptor;
import gg.jte.html.HtmlTemplateOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders a run as one HTML page that opens without a server and without network.
 *
 * <p>The page begins with the verdict from {@code verdict.json}. A section that fails to render
 * says so in its place. It changes neither the verdict nor the other sections.
 */
public final class HtmlReport {
  /** The sections about the failure. They show the shrunk scenario if there is one. */
  private static final List<Section> OF_FAILURE =
      List.of(
          told("seen", "What was seen", JteseenGenerated::render),
          told("transactions", "Contradiction", JtetransactionsGenerated::render),
          new Section("story", "What happened", JtestoryGenerated::render),
          new Section("suspects", "Suspects", JtesuspectsGenerated::render),
          new Section("confirmed", "Real processes and versions", JteconfirmedGenerated::render),
          new Section("log", "Log", JtelogGenerated::render),
          new Section("evidence", "Evidence", JteevidenceGenerated::render),
          told("counterexample", "Counterexample", JtecounterexampleGenerated::render),
          told("messages", "Messages", JtemessagesGenerated::render),
          told("involved", "Affected operations", JteaffectedGenerated::render));

  private static final List<Section> OVERVIEW =
      List.of(
          whole("glance", "", JteglanceGenerated::render),
          whole("time", "Timeline", JtetimelineGenerated::render));

  private static final List<Section> TABLES =
      List.of(
          whole("availability", "Availability", JteavailabilityGenerated::render),
          whole("faults", "Faults", JtefaultsGenerated::render),
          whole("checkers", "Checkers", JtecheckersGenerated::render),
          whole("keys", "Keys", JtekeysGenerated::render),
          whole("trial", "Configuration", JtetrialGenerated::render),
          whole("files", "Files", JtefilesGenerated::render));

  /**
   * The sections that the page of a failed run collapses, because most of their rows are later than
   * the failure.
   */
  static final Set<String> FOLDED = Set.of("availability", "faults", "keys");

  /** The sections with success rates, which a simulation test does not have. */
  private static final Set<String> OF_CLIENTS = Set.of("glance", "availability");

  private static final Set<String> FIRST_OF_STACK = Set.of("seen", "time");

  private HtmlReport() {}

  /** Renders a part of the page; the build generates one from each template. */
  private interface Template<T> {
    void render(HtmlTemplateOutput output, HtmlInterceptor interceptor, T data);
  }

  /** A part of the page; it is left out if its template renders nothing. */
  private record Section(String id, String title, Template<Account> template) {
    RenderedSection render(Account account) {
      PageOutput output = new PageOutput();
      try {
        template.render(output, null, account);
        return new RenderedSection(id, title, output.toString(), "");
      } catch (RuntimeException e) {
        return new RenderedSection(id, title, "", e.toString());
      }
    }
  }

  private static Section told(String id, String title, Template<ReportData> template) {
    return new Section(id, title, (out, hook, all) -> template.render(out, hook, all.told()));
  }

  private static Section whole(String id, String title, Template<ReportData> template) {
    return new Section(id, title, (out, hook, all) -> template.render(out, hook, all.trial()));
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
   * runs does not have to read histories, and for a failure {@code report.md} and {@code
   * merged-log.txt}.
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
    Account account = Account.of(report);
    if (account.story().isPresent()) {
      run.write(markdown(run), MarkdownReport.of(account, account.story().get()));
      run.write(mergedLog(run), account.log().text(account.fromNanos(), account.toNanos()));
    }
    if (account.diagnosis().isPresent()) {
      StackFailure.writeFixes(run);
    }
    run.write(run.report(), page(account));
    return run.report();
  }

  /** Deletes the page, the Markdown report and the merged log that {@link #write} wrote. */
  public static void delete(RunDirectory run) throws IOException {
    for (Path file : List.of(run.report(), markdown(run), mergedLog(run))) {
      Files.deleteIfExists(file);
    }
  }

  /** Returns the path of a failed run's Markdown report, which is meant to be sent to others. */
  public static Path markdown(RunDirectory run) {
    return run.path().resolve("report.md");
  }

  static Path mergedLog(RunDirectory run) {
    return run.path().resolve("merged-log.txt");
  }

  /** Returns when a failed run showed its failure, in the trial's time. */
  public static long failedAt(RunDirectory run) {
    return FailureMoment.of(ReportData.read(run)).nanos();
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
  static String page(Account account) throws IOException {
    boolean isStack = account.diagnosis().isPresent();
    List<RenderedSection> sections =
        (account.told().failed()
                ? Stream.of(OF_FAILURE, OVERVIEW, TABLES)
                : Stream.of(OVERVIEW, OF_FAILURE, TABLES))
            .flatMap(List::stream)
            .filter(section -> !account.trial().isTest() || !OF_CLIENTS.contains(section.id()))
            .sorted(
                Comparator.comparing(
                    section -> !(isStack && FIRST_OF_STACK.contains(section.id()))))
            .map(section -> section.render(account))
            .filter(section -> !section.isEmpty())
            .toList();
    VerdictHeader verdict = VerdictHeader.of(account.told());
    String title =
        Stream.of(
                account
                    .diagnosis()
                    .map(Diagnosis::title)
                    .orElse(verdict.title().toLowerCase(Locale.ROOT)),
                account.system(),
                account.trial().name())
            .filter(each -> !each.isEmpty())
            .collect(Collectors.joining(" · "));
    return PageLayout.of(title, "Times are seconds since the trial began.")
        .reporting()
        .render(output ->
            JtereportGenerated.render(
                (HtmlTemplateOutput) output, null, account, verdict, sections));
  }
}
