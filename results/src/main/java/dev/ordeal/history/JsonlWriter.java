package dev.ordeal.history;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Objects;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Writes events as lines of JSON, each in one write of its own. */
final class JsonlWriter implements HistoryWriter {
  private static final JsonFactory JSON = JsonFactory.builderWithJackson2Defaults().build();

  private final OutputStream out;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream(256);
  private IOException failure;

  JsonlWriter(OutputStream out) {
    this.out = Objects.requireNonNull(out, "out");
  }

  @Override
  public void append(Event event) throws IOException {
    if (failure != null) {
      // Half a line may be on the disk; whatever followed it would be glued to that half.
      throw new IOException(
          "the history could not be written any more: " + failure.getMessage(), failure);
    }
    line.reset();
    encode(event);
    line.write('\n');
    try {
      line.writeTo(out);
      out.flush();
    } catch (IOException e) {
      failure = e;
      throw e;
    }
  }

  private void encode(Event event) throws IOException {
    try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), line)) {
      json.writeStartObject();
      json.writeNumberProperty("index", event.index());
      json.writeNumberProperty("time", event.time());
      if (event.isNemesis()) {
        json.writeStringProperty("process", JsonlParser.NEMESIS);
      } else {
        json.writeNumberProperty("process", event.process());
      }
      json.writeStringProperty("type", event.type().word());
      json.writeStringProperty("f", event.operation().f());
      if (event.operation().key() != null) {
        json.writeStringProperty("key", event.operation().key());
      }
      json.writeName("value");
      JsonValue.write(json, event.operation().value());
      if (event.node() != null) {
        json.writeStringProperty("node", event.node());
      }
      if (event.error() != null) {
        json.writeStringProperty("error", event.error());
      }
      json.writeEndObject();
    }
  }

  @Override
  public void close() throws IOException {
    out.close();
  }
}
