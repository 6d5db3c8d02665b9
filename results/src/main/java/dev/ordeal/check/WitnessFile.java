package dev.ordeal.check;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.ordeal.history.Call;
import dev.ordeal.history.text.Json;
import java.io.IOException;
import java.io.Writer;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Writes the proof of a verdict to a file, so that an independent program can check it against the
 * history. docs/reference/checkers.md describes the format.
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
    try (JsonGenerator json = new JsonFactory().createGenerator(out)) {
      new WitnessFile(json, sha256, initial).valid(verdict);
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
    try (JsonGenerator json = new JsonFactory().createGenerator(out)) {
      new WitnessFile(json, sha256, initial).invalid(verdict, core);
    }
  }

  /** Writes a proof in the form of its checker. */
  public static void write(Writer out, String sha256, CheckerProof proof) throws IOException {
    Map<String, Object> fields = new LinkedHashMap<>(proof.witness());
    fields.put("historySha256", sha256);
    Json.JSON.writeValue(out, fields);
  }

  private void begin(Verdict verdict) throws IOException {
    json.writeStartObject();
    json.writeStringField("format", FORMAT);
    json.writeStringField("historySha256", sha256);
    json.writeStringField("verdict", verdict.status().word());
    json.writeStringField("model", verdict.findings().model());
    json.writeStringField("failedCas", verdict.findings().failedCas().word());
    if (initial != null) {
      json.writeFieldName("initial");
      json.writeRawValue(Json.JSON.writeValueAsString(initial));
    }
  }

  private void valid(Verdict.Valid verdict) throws IOException {
    begin(verdict);
    json.writeArrayFieldStart("keys");
    for (Witness witness : verdict.witnesses()) {
      json.writeRaw('\n');
      json.writeStartObject();
      json.writeStringField("key", witness.key());
      json.writeArrayFieldStart("order");
      for (Call call : witness.order()) {
        json.writeNumber(call.callIndex());
      }
      json.writeEndArray();
      json.writeArrayFieldStart("points");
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
    json.writeStringField("key", core.key());
    json.writeArrayFieldStart("known");
    for (Call call : core.known()) {
      json.writeNumber(call.callIndex());
    }
    json.writeEndArray();
    json.writeBooleanField("minimal", core.minimal());
    json.writeStringField("words", verdict.counterexample().words());
    end();
  }

  private void end() throws IOException {
    json.writeEndObject();
    json.writeRaw('\n');
  }
}
