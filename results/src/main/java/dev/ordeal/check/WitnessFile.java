package dev.ordeal.check;

import dev.ordeal.history.Call;
import dev.ordeal.history.text.Json;
import java.io.IOException;
import java.io.Writer;
import java.util.LinkedHashMap;
import java.util.Map;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;

/**
 * Writes the proof of a verdict to a file, so that an independent program can check it against the
 * history. The package {@code dev.ordeal.check.proof} describes the format.
 */
public final class WitnessFile {
  /** The value of the field {@code format}. */
  public static final String FORMAT = "ordeal-witness-1";

  private final JsonGenerator json;
  private final String sha256;
  private final Object initial;

  private WitnessFile(JsonGenerator json, String sha256, Object initial) {
    this.json = json;
    this.sha256 = sha256;
    this.initial = initial;
  }

  /**
   * Writes the orders of a valid verdict about objects that hold nothing at first.
   *
   * @param sha256 the hash of the history file, in hexadecimal
   */
  public static void write(Writer out, String sha256, Verdict.Valid verdict) throws IOException {
    write(out, sha256, null, verdict);
  }

  /**
   * Writes the orders of a valid verdict.
   *
   * @param sha256 the hash of the history file, in hexadecimal
   * @param initial what each register holds at first, or null
   */
  public static void write(Writer out, String sha256, Object initial, Verdict.Valid verdict)
      throws IOException {
    try (JsonGenerator json = new JsonFactory().createGenerator(ObjectWriteContext.empty(), out)) {
      new WitnessFile(json, sha256, initial).valid(verdict);
    } catch (JacksonIOException e) {
      throw e.getCause();
    }
  }

  /**
   * Writes the minimal counterexample of an invalid verdict about objects that hold nothing at
   * first.
   *
   * @param sha256 the hash of the history file, in hexadecimal
   */
  public static void write(
      Writer out, String sha256, Verdict.Invalid verdict, MinimalCounterexample core)
      throws IOException {
    write(out, sha256, null, verdict, core);
  }

  /**
   * Writes the minimal counterexample of an invalid verdict.
   *
   * @param sha256 the hash of the history file, in hexadecimal
   * @param initial what each register holds at first, or null
   */
  public static void write(
      Writer out,
      String sha256,
      Object initial,
      Verdict.Invalid verdict,
      MinimalCounterexample core)
      throws IOException {
    try (JsonGenerator json = new JsonFactory().createGenerator(ObjectWriteContext.empty(), out)) {
      new WitnessFile(json, sha256, initial).invalid(verdict, core);
    } catch (JacksonIOException e) {
      throw e.getCause();
    }
  }

  /** Writes a proof in the form of its checker. */
  public static void write(Writer out, String sha256, CheckerProof proof) throws IOException {
    Map<String, Object> fields = new LinkedHashMap<>(proof.witness());
    fields.put("historySha256", sha256);
    out.write(Json.compact(fields));
  }

  private void begin(Verdict verdict) throws IOException {
    json.writeStartObject();
    json.writeStringProperty("format", FORMAT);
    json.writeStringProperty("historySha256", sha256);
    json.writeStringProperty("verdict", verdict.status().word());
    json.writeStringProperty("model", verdict.findings().model());
    json.writeStringProperty("failedCas", verdict.findings().failedCas().word());
    if (initial != null) {
      json.writeName("initial");
      json.writeRawValue(Json.JSON.writeValueAsString(initial));
    }
  }

  private void valid(Verdict.Valid verdict) throws IOException {
    begin(verdict);
    json.writeArrayPropertyStart("keys");
    for (Witness witness : verdict.witnesses()) {
      json.writeRaw('\n');
      json.writeStartObject();
      json.writeStringProperty("key", witness.key());
      json.writeArrayPropertyStart("order");
      for (Call call : witness.order()) {
        json.writeNumber(call.callIndex());
      }
      json.writeEndArray();
      json.writeArrayPropertyStart("points");
      long point = -1;
      for (Call call : witness.order()) {
        // The earliest point after the one before it.
        point = Math.max(point, call.callIndex());
        json.writeNumber(point);
      }
      json.writeEndArray();
      json.writeEndObject();
    }
    json.writeEndArray();
    end();
  }

  private void invalid(Verdict.Invalid verdict, MinimalCounterexample core) throws IOException {
    begin(verdict);
    json.writeStringProperty("key", core.key());
    json.writeArrayPropertyStart("known");
    for (Call call : core.known()) {
      json.writeNumber(call.callIndex());
    }
    json.writeEndArray();
    json.writeBooleanProperty("minimal", core.minimal());
    json.writeStringProperty("words", verdict.counterexample().words());
    end();
  }

  private void end() throws IOException {
    json.writeEndObject();
    json.writeRaw('\n');
  }
}
