package dev.ordeal.harness.nightly;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.report.page.SearchPage;
import dev.ordeal.report.search.CallRow;
import dev.ordeal.report.search.Diagnosis;
import dev.ordeal.report.search.FailureEntry;
import dev.ordeal.report.search.FailureEntry.State;
import dev.ordeal.report.search.OverlapRow;
import dev.ordeal.report.search.RecoveryCell;
import dev.ordeal.report.search.SearchRecord;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/**
 * Writes the result of a nightly run or a search as JUnit XML for CI systems. An invalid trial is a
 * failure, and a harness error or an unknown verdict is an error. Trials that did not run are
 * skipped.
 */
public final class JunitXml {
  /** Ant's schema allows no zone and no fraction. */
  private static final DateTimeFormatter TIMESTAMP =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

  private JunitXml() {}

  private interface Suites {
    void write(XMLStreamWriter xml) throws XMLStreamException;
  }

  /** A test case of a search; {@code element} is empty if it has passed. */
  private record Case(
      String name, Optional<String> element, String type, String message, String detail) {
    boolean is(String kind) {
      return element.equals(Optional.of(kind));
    }

    /** Adds the steps and the command of the failure that it shows. */
    Case with(Optional<FailureEntry> cause) {
      return new Case(
          name, element, type, message, detail + cause.map(each -> "\n" + steps(each)).orElse(""));
    }
  }

  /** Writes {@code junit.xml} beside the page of a search. */
  public static void write(SearchPage page) {
    SearchRecord search = page.search();
    // A CI system counts the cases that fail, so a failure that a table shows gets no second one.
    List<Case> cases =
        Stream.concat(
                ofTables(search),
                search.distinctFailures().stream()
                    .filter(each -> !each.state().failsBuild() || !isInTables(each, search))
                    .map(JunitXml::ofFailure))
            .toList();
    String text =
        document(
            xml -> search(xml, search, cases, search.subject(), page.directory().started(), 0));
    try {
      page.directory().write(page.path().resolveSibling("junit.xml"), text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String of(NightResult night) {
    return document(xml -> {
      suite(xml, night);
      for (int i = 0; i < night.searches().size(); i++) {
        SearchRecord search = night.searches().get(i).search();
        search(
            xml,
            search,
            // A night counts bugs, and each failed cell belongs to one of the listed failures.
            Stream.concat(
                    ofTables(search).filter(each -> !each.is("failure")),
                    search.distinctFailures().stream().map(JunitXml::ofFailure))
                .toList(),
            night.plan().file().name() + ".search " + search.name(),
            night.started(),
            i + 1);
      }
    });
  }

  private static String document(Suites suites) {
    StringWriter text = new StringWriter();
    try {
      XMLStreamWriter xml = XMLOutputFactory.newInstance().createXMLStreamWriter(text);
      xml.writeStartDocument("UTF-8", "1.0");
      xml.writeCharacters("\n");
      xml.writeStartElement("testsuites");
      suites.write(xml);
      xml.writeEndElement();
      xml.writeCharacters("\n");
      xml.writeEndDocument();
      xml.close();
    } catch (XMLStreamException e) {
      throw new IllegalStateException("cannot write the nightly run as XML", e);
    }
    return text.toString();
  }

  private static void suite(XMLStreamWriter xml, NightResult night) throws XMLStreamException {
    String name = night.plan().file().name();
    boolean drifts = night.failsOnPerformance();
    beginSuite(xml, night.started(), name, 0, night.wallNanos());
    attribute(
        xml,
        "tests",
        night.outcomes().size() + (drifts ? night.performanceRegressions().size() : 0));
    attribute(
        xml,
        "failures",
        night.count(TrialOutcome.Kind.INVALID)
            + (drifts ? night.performanceRegressions().size() : 0));
    attribute(
        xml,
        "errors",
        night.count(TrialOutcome.Kind.ERROR) + night.count(TrialOutcome.Kind.UNKNOWN));
    attribute(
        xml,
        "skipped",
        night.count(TrialOutcome.Kind.NOT_REACHED) + night.count(TrialOutcome.Kind.INTERRUPTED));
    xml.writeStartElement("properties");
    property(xml, "seed", night.plan().seed());
    property(xml, "shard", night.plan().shard());
    property(xml, "command", night.command());
    xml.writeEndElement();
    for (TrialOutcome outcome : night.outcomes()) {
      trial(xml, name, outcome);
    }
    if (drifts) {
      for (PerformanceRegression drift : night.performanceRegressions()) {
        begin(xml, name + "." + drift.configuration(), drift.metric(), 0);
        problem(xml, "failure", "drift", drift.words(), drift.words());
        xml.writeEndElement();
      }
    }
    xml.writeEmptyElement("system-out");
    xml.writeEmptyElement("system-err");
    xml.writeEndElement();
  }

  private static void beginSuite(
      XMLStreamWriter xml, Instant started, String name, int id, long nanos)
      throws XMLStreamException {
    xml.writeStartElement("testsuite");
    attribute(xml, "name", name);
    attribute(xml, "package", name);
    attribute(xml, "id", id);
    attribute(xml, "hostname", "localhost");
    attribute(xml, "timestamp", TIMESTAMP.format(started));
    attribute(xml, "time", seconds(nanos));
  }

  /**
   * Returns a case for each warning, cell, broken call and overlapped request. Warnings and what
   * was left out are skipped.
   */
  private static Stream<Case> ofTables(SearchRecord search) {
    return Stream.of(
            search.recovery().stream().map(cell -> ofCell(cell, search)),
            search.calls().stream().flatMap(call -> ofCall(call, search)),
            search.overlaps().stream()
                .filter(row -> row.tried() > 0)
                .map(row -> ofOverlaps(row, search)),
            search.overlaps().stream().filter(row -> row.leftOut() > 0).map(JunitXml::ofLeftOut),
            search.untried().stream()
                .map(what ->
                    new Case(what, Optional.of("skipped"), "left out", "a pass needs it", "")),
            search.warnings().stream().map(JunitXml::ofWarning))
        .flatMap(some -> some);
  }

  private static boolean isInTables(FailureEntry failure, SearchRecord search) {
    return search.recovery().stream().anyMatch(cell -> shows(cell, failure))
        || search.calls().stream()
            .flatMap(call -> call.attempts().stream())
            .anyMatch(each -> shows(each.state(), each.finding(), failure))
        || search.overlaps().stream()
            .map(JunitXml::worst)
            .anyMatch(each -> shows(each.state(), each.words(), failure));
  }

  private static boolean shows(RecoveryCell cell, FailureEntry failure) {
    List<String> groups = failure.diagnoses().stream().map(Diagnosis::group).toList();
    return cell.state().isFailure()
        && cell.diagnoses().stream().map(Diagnosis::group).anyMatch(groups::contains);
  }

  /** The record of a call or an overlap refers to its failure by the title. */
  private static boolean shows(CallRow.State state, String title, FailureEntry failure) {
    return state == CallRow.State.FAILED
        && failure.diagnoses().stream().map(Diagnosis::title).anyMatch(title::equals);
  }

  private static Optional<FailureEntry> cause(
      SearchRecord search, Predicate<FailureEntry> isShown) {
    return search.failures().stream().filter(isShown).findFirst();
  }

  /** A known failure is skipped. */
  private static Case ofFailure(FailureEntry failure) {
    return new Case(
        failure.file().isEmpty() ? failure.fileName() : failure.file(),
        switch (failure.state()) {
          case NEW, BACK_AGAIN -> Optional.of("failure");
          case NOT_CHECKED, SUSPECTED -> Optional.of("error");
          case KNOWN -> Optional.of("skipped");
          case NO_LONGER_SEEN -> Optional.empty();
        },
        failure.state().word(),
        failure.words(),
        steps(failure));
  }

  private static String steps(FailureEntry failure) {
    return failure.line() + "\n" + failure.scenario() + "\nto run it again: " + failure.command();
  }

  /** A search is a suite with a case for all its trials, and these further ones. */
  private static void search(
      XMLStreamWriter xml,
      SearchRecord search,
      List<Case> cases,
      String name,
      Instant started,
      int id)
      throws XMLStreamException {
    long nanos = search.millis() * 1_000_000;
    boolean isError =
        !search.errors().isEmpty()
            || !search.ended()
            || search.lacksVerdicts()
            || (search.outcome() == SearchRecord.Outcome.UNKNOWN
                && search.count(State.NOT_CHECKED) == 0);
    beginSuite(xml, started, name, id, nanos);
    attribute(xml, "tests", 1 + cases.size());
    attribute(xml, "failures", count(cases, "failure"));
    attribute(xml, "errors", (isError ? 1 : 0) + count(cases, "error"));
    attribute(xml, "skipped", count(cases, "skipped"));
    xml.writeStartElement("properties");
    property(xml, "command", search.command());
    xml.writeEndElement();
    begin(xml, name, "trials", nanos);
    if (isError) {
      problem(
          xml,
          "error",
          search.errors().isEmpty() ? "unknown" : "harness error",
          search.summary(),
          search.summary());
    }
    xml.writeEndElement();
    for (Case each : cases) {
      begin(xml, name, each.name, 0);
      if (each.is("skipped")) {
        xml.writeEmptyElement("skipped");
        attribute(xml, "message", each.type + (each.message.isEmpty() ? "" : ": " + each.message));
      } else if (each.element.isPresent()) {
        problem(xml, each.element.get(), each.type, each.message, each.detail);
      }
      xml.writeEndElement();
    }
    xml.writeEmptyElement("system-out");
    xml.writeEmptyElement("system-err");
    xml.writeEndElement();
  }

  /** A failed cell of a search that has not failed shows a known failure. */
  private static Case ofCell(RecoveryCell cell, SearchRecord search) {
    Optional<String> element =
        switch (cell.state()) {
          case RECOVERED, VALID, CRASH -> Optional.empty();
          case NOT_TRIED, NO_EFFECT, NO_VERDICT, UNTESTED -> Optional.of("skipped");
          case UNCLEAR, SUSPECTED, COMMAND_IN_VAIN -> Optional.of("error");
          case DOWNTIME, TWICE, NEVER, LOST, INVALID -> Optional.of(failedOrKnown(search));
        };
    Optional<Diagnosis> diagnosis = cell.diagnoses().stream().findFirst();
    return new Case(
            cell.service() + ", " + cell.fault(),
            element,
            cell.text(),
            diagnosis.map(Diagnosis::title).orElse(cell.words()),
            diagnosis.map(Diagnosis::text).orElse(cell.words()))
        .with(cause(search, failure -> shows(cell, failure)));
  }

  private static Stream<Case> ofCall(CallRow call, SearchRecord search) {
    return call.attempts().stream()
        .map(attempt ->
            new Case(
                    call.title() + ": " + attempt.fault().heading(),
                    element(attempt.state(), search),
                    attempt.text(),
                    attempt.finding(),
                    attempt.finding())
                .with(
                    cause(search, failure -> shows(attempt.state(), attempt.finding(), failure))));
  }

  private static OverlapRow.Finding worst(OverlapRow row) {
    return row.findings().stream()
        .max(Comparator.comparing(OverlapRow.Finding::state))
        .orElse(new OverlapRow.Finding(CallRow.State.HANDLED, ""));
  }

  private static Case ofOverlaps(OverlapRow row, SearchRecord search) {
    OverlapRow.Finding worst = worst(row);
    return new Case(
            row.request() + ": overlaps",
            element(worst.state(), search),
            worst.state().text(),
            worst.words(),
            worst.words())
        .with(cause(search, failure -> shows(worst.state(), worst.words(), failure)));
  }

  private static Case ofLeftOut(OverlapRow row) {
    String count = Phrases.count(row.leftOut(), "overlap");
    return new Case(
        row.request() + ": further overlaps", Optional.of("skipped"), "left out", count, "");
  }

  private static Optional<String> element(CallRow.State state, SearchRecord search) {
    return switch (state) {
      case RECOVERED, HANDLED, WARNING -> Optional.empty();
      case LEFT_OUT, NOT_MET, NOT_CONFIRMED, UNCLEAR -> Optional.of("skipped");
      case SUSPECTED -> Optional.of("error");
      case FAILED -> Optional.of(failedOrKnown(search));
    };
  }

  private static String failedOrKnown(SearchRecord search) {
    return search.outcome() == SearchRecord.Outcome.FAILED ? "failure" : "skipped";
  }

  private static Case ofWarning(FailureEntry warning) {
    return new Case(warning.title(), Optional.of("skipped"), "warning", warning.title(), "");
  }

  private static long count(List<Case> cases, String element) {
    return cases.stream().filter(each -> each.is(element)).count();
  }

  private static void trial(XMLStreamWriter xml, String suite, TrialOutcome outcome)
      throws XMLStreamException {
    NightTrial trial = outcome.trial();
    String name = (trial.regression().isPresent() ? "regression, " : "") + "seed " + trial.seed();
    begin(xml, suite + "." + trial.configuration().label(), name, outcome.wallNanos());
    String detail =
        outcome.reason()
            + (outcome.detail().isEmpty() ? "" : "\n" + outcome.detail())
            + "\nto run it again: "
            + trial.plan().command()
            + outcome.directory().map(path -> "\nin " + path).orElse("");
    switch (outcome.kind()) {
      case INVALID -> problem(xml, "failure", "invalid", outcome.shortReason(), detail);
      case ERROR -> problem(xml, "error", "harness error", outcome.shortReason(), detail);
      case UNKNOWN -> problem(xml, "error", "unknown", outcome.shortReason(), detail);
      case INTERRUPTED, NOT_REACHED -> {
        xml.writeEmptyElement("skipped");
        attribute(xml, "message", outcome.reason());
      }
      case VALID -> {}
    }
    xml.writeEndElement();
  }

  private static void begin(XMLStreamWriter xml, String group, String name, long nanos)
      throws XMLStreamException {
    xml.writeStartElement("testcase");
    attribute(xml, "classname", group);
    attribute(xml, "name", name);
    attribute(xml, "time", seconds(nanos));
  }

  private static void problem(
      XMLStreamWriter xml, String element, String type, String message, String text)
      throws XMLStreamException {
    xml.writeStartElement(element);
    attribute(xml, "type", type);
    attribute(xml, "message", message);
    xml.writeCharacters(possible(text));
    xml.writeEndElement();
  }

  private static void property(XMLStreamWriter xml, String name, Object value)
      throws XMLStreamException {
    xml.writeEmptyElement("property");
    attribute(xml, "name", name);
    attribute(xml, "value", value);
  }

  private static void attribute(XMLStreamWriter xml, String name, Object value)
      throws XMLStreamException {
    xml.writeAttribute(name, possible(String.valueOf(value)));
  }

  /** Replaces characters that XML 1.0 forbids: control characters and unpaired surrogates. */
  private static String possible(String text) {
    StringBuilder possible = new StringBuilder(text.length());
    text.codePoints()
        .map(code ->
            code == '\t'
                    || code == '\n'
                    || (code >= 0x20 && code <= 0xd7ff)
                    || (code >= 0xe000 && code <= 0xfffd)
                    || code >= 0x10000
                ? code
                : 0xfffd)
        .forEach(possible::appendCodePoint);
    return possible.toString();
  }

  private static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.3f", nanos / 1e9);
  }
}
