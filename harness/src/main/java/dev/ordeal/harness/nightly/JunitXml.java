package dev.ordeal.harness.nightly;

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
    xml.writeStartElement("testsuite");
    attribute(xml, "name", name);
    attribute(xml, "package", name);
    attribute(xml, "id", 0);
    attribute(xml, "hostname", "localhost");
    attribute(xml, "timestamp", TIMESTAMP.format(night.started()));
    attribute(xml, "time", seconds(night.wallNanos()));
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
