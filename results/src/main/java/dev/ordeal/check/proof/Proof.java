package dev.ordeal.check.proof;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;

/**
 * The content of a witness file, not verified yet. It uses arrays because boxed numbers would take
 * several times the memory. Do not share or modify it.
 */
@SuppressWarnings("ArrayRecordComponent")
record Proof(
    @JsonProperty("format") String format,
    @JsonProperty("historySha256") String historySha256,
    @JsonProperty("verdict") String verdict,
    @JsonProperty("model") String model,
    @JsonProperty("failedCas") String failedCas,
    @JsonProperty("initial") Object initial,
    @JsonProperty("keys") List<KeyOrder> keys,
    @JsonProperty("key") String key,
    @JsonProperty("known") int[] known) {
  private static final String FORMAT = "ordeal-witness-1";
  private static final ObjectReader READER =
      JsonMapper.builderWithJackson2Defaults()
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
          // Reject a file that another parser might read differently.
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
          .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
          .build()
          .reader();

  /**
   * The order of one key: the event index of each operation's invocation, and its linearization
   * point.
   */
  record KeyOrder(
      @JsonProperty("key") String key,
      @JsonProperty("order") int[] order,
      @JsonProperty("points") int[] points) {}

  /**
   * Reads a witness file.
   *
   * @throws IOException if it cannot be read or is invalid; the message says what is expected
   */
  static Proof read(Path file) throws IOException {
    Proof proof = read(file, Proof.class);
    if (proof == null || !FORMAT.equals(proof.format)) {
      throw new IOException(file + " is no witness: its format must be \"" + FORMAT + "\"");
    }
    return proof;
  }

  /**
   * Reads a witness file of any form, without a look at its format.
   *
   * @throws IOException if it cannot be read or is invalid
   */
  static <T> T read(Path file, Class<T> form) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return READER.forType(form).readValue(in);
    } catch (JacksonIOException e) {
      throw e.getCause();
    } catch (JacksonException e) {
      throw new IOException(file + " is no witness: " + e.getOriginalMessage(), e);
    }
  }
}
