package dev.ordeal.harness.nightly;

import dev.ordeal.report.search.FailureEntry;
import dev.ordeal.report.search.FailureEntry.State;
import dev.ordeal.report.search.SearchRecord;
import java.io.StringWriter;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/**
 * Writes the result of a nightly run as JUnit XML for CI systems. An invalid trial is a failure,
 * and a harness error or an unknown verdict is an error. Trials that did not run are skipped.
 */
final class JunitXml {
  /** Ant's schema allows no zone and no fraction. */
  private static final DateTimeFormatter TIMESTAMP =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

  private JunitXml() {}

  static String of(NightResult night) {
    StringWriter text = new StringWriter();
    try {
      XMLStreamWriter xml = XMLOutputFactory.newInstance().createXMLStreamWriter(text);
      xml.writeStartDocument("UTF-8", "1.0");
      xml.writeCharacters("\n");
      xml.writeStartElement("testsuites");
      suite(xml, night);
      for (int i = 0; i < night.searches().size(); i++) {
        search(xml, night, i);
      }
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
    beginSuite(xml, night, name, 0, night.wallNanos());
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
      XMLStreamWriter xml, NightResult night, String name, int id, long nanos)
      throws XMLStreamException {
    xml.writeStartElement("testsuite");
    attribute(xml, "name", name);
    attribute(xml, "package", name);
    attribute(xml, "id", id);
    attribute(xml, "hostname", "localhost");
    attribute(xml, "timestamp", TIMESTAMP.format(night.started()));
    attribute(xml, "time", seconds(nanos));
  }

  /**
   * A search is a suite with a case for its trials, and one for each failure. Known ones are
   * skipped.
   */
  private static void search(XMLStreamWriter xml, NightResult night, int index)
      throws XMLStreamException {
    SearchRecord search = night.searches().get(index).search();
    String name = night.plan().file().name() + ".search " + search.name();
    long nanos = search.millis() * 1_000_000;
    boolean isError = !search.errors().isEmpty() || !search.ended() || search.lacksVerdicts();
    beginSuite(xml, night, name, index + 1, nanos);
    attribute(xml, "tests", search.failures().size() + 1);
    attribute(xml, "failures", search.count(State.NEW) + search.count(State.BACK_AGAIN));
    attribute(xml, "errors", search.count(State.NOT_CHECKED) + (isError ? 1 : 0));
    attribute(xml, "skipped", search.count(State.KNOWN));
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
    for (FailureEntry each : search.failures()) {
      begin(xml, name, each.file().isEmpty() ? each.fileName() : each.file(), 0);
      String detail = each.line() + "\n" + each.scenario() + "\nto run it again: " + each.command();
      switch (each.state()) {
        case NEW, BACK_AGAIN -> problem(xml, "failure", each.state().word(), each.words(), detail);
        case NOT_CHECKED -> problem(xml, "error", each.state().word(), each.words(), detail);
        case KNOWN -> {
          xml.writeEmptyElement("skipped");
          attribute(xml, "message", "known: " + each.words());
        }
        case NO_LONGER_SEEN -> {}
      }
      xml.writeEndElement();
    }
    xml.writeEmptyElement("system-out");
    xml.writeEmptyElement("system-err");
    xml.writeEndElement();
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
        .map(
            code ->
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
