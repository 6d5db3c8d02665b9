package dev.ordeal.check.proof;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * The content of a witness file about transactions, not verified yet. Transactions are named by the
 * index of their invocation.
 */
@SuppressWarnings("ArrayRecordComponent")
record TransactionWitness(
    @JsonProperty("historySha256") String historySha256,
    @JsonProperty("verdict") String verdict,
    @JsonProperty("level") String level,
    @JsonProperty("holds") List<Held> holds,
    @JsonProperty("refuted") Refuted refuted) {
  private static final String FORMAT = "ordeal-transactions-1";

  /** A level that holds, and the order that proves it. */
  record Held(@JsonProperty("level") String level, @JsonProperty("order") int[] order) {}

  /** A level that does not hold, with a wrong read or with cycles. */
  record Refuted(
      @JsonProperty("level") String level,
      @JsonProperty("type") String type,
      @JsonProperty("key") Object key,
      @JsonProperty("value") Object value,
      @JsonProperty("transactions") List<Integer> transactions,
      @JsonProperty("cycles") List<List<Step>> cycles) {}

  /** A transaction that comes before another one. */
  record Step(
      @JsonProperty("from") int from,
      @JsonProperty("to") int to,
      @JsonProperty("kind") String kind,
      @JsonProperty("key") Object key,
      @JsonProperty("shown") Integer shown,
      @JsonProperty("assumed") List<Integer> assumed) {}

  /** Returns whether a file says that it is such a witness. */
  static boolean isOne(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file);
        JsonParser json = new JsonFactory().createParser(ObjectReadContext.empty(), in)) {
      if (json.nextToken() != JsonToken.START_OBJECT) {
        return false;
      }
      while (json.nextToken() == JsonToken.PROPERTY_NAME) {
        boolean format = json.currentName().equals("format");
        json.nextToken();
        if (format) {
          return FORMAT.equals(json.getString());
        }
        json.skipChildren();
      }
      return false;
    } catch (JacksonException e) {
      return false;
    }
  }

  /**
   * Reads a witness file.
   *
   * @throws IOException if it cannot be read or is invalid
   */
  static TransactionWitness read(Path file) throws IOException {
    return Proof.read(file, TransactionWitness.class);
  }
}
