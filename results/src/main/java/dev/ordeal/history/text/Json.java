package dev.ordeal.history.text;

import java.io.IOException;
import java.util.function.Supplier;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;

/**
 * The JSON mappers that Ordeal shares. Code that needs other features derives a mapper with {@code
 * rebuild}. They have the defaults of Jackson 2, with which the stored formats were made. Clients
 * have their own, because a simulation loads them with their own Jackson.
 */
public final class Json {
  public static final JsonMapper JSON = JsonMapper.builderWithJackson2Defaults().build();

  /** Reads stored records, to which later releases may add fields. */
  public static final JsonMapper STORED_JSON =
      JsonMapper.builderWithJackson2Defaults()
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .build();

  /** Reads what users give, within the {@link Limits}. */
  public static final JsonMapper LIMITED_JSON =
      JsonMapper.builder(LimitedJson.factory()).configureForJackson2().build();

  private Json() {}

  /** A use of Jackson. */
  public interface Use<T> {
    T get() throws IOException;
  }

  /** Reads or writes, and throws what Jackson does not declare as an {@link IOException}. */
  public static <T> T checked(Use<T> use) throws IOException {
    try {
      return use.get();
    } catch (JacksonIOException e) {
      throw e.getCause();
    } catch (JacksonException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Converts a value, and throws an {@link IllegalArgumentException} if it does not fit. */
  public static <T> T converted(Supplier<T> conversion) {
    try {
      return conversion.get();
    } catch (JacksonException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  /** Returns a value as JSON in one line, without a line's end. */
  public static String compact(Object value) {
    return write(JSON.writer(), value);
  }

  /** Returns a value as indented JSON, without a last line's end. */
  public static String indented(Object value) {
    return write(JSON.writerWithDefaultPrettyPrinter(), value);
  }

  /** Writes one of Ordeal's own values, for which a failure is a bug. */
  public static String write(ObjectWriter writer, Object value) {
    try {
      return writer.writeValueAsString(value);
    } catch (JacksonException e) {
      throw new IllegalStateException("cannot write a value as JSON", e);
    }
  }
}
