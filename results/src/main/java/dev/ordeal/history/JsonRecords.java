package dev.ordeal.history;

import dev.ordeal.history.text.Json;
import dev.ordeal.history.text.LimitedJson;
import dev.ordeal.history.text.Limits;
import dev.ordeal.history.text.TextFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.core.util.JsonParserDelegate;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads records that are JSON objects in any layout: one after the other, in a list, or in the only
 * list of an object around them.
 */
final class JsonRecords implements Records {
  private static final JsonMapper JSON =
      Json.LIMITED_JSON
          .rebuild()
          .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .build();
  private static final ObjectReader OBJECT = JSON.readerForMapOf(Object.class);
  private static final ObjectReader VALUE = JSON.readerFor(Object.class);

  private final TextFile text;
  private final CountingParser json;
  private final ReadingNotes notes;

  /** Whether the records are in a list of an object around them. */
  private boolean wrapped;

  private boolean listEnded;
  private int count;
  private long line = 1;

  JsonRecords(TextFile text, ReadingNotes notes) throws IOException {
    this.text = text;
    this.json = new CountingParser(Json.checked(() -> OBJECT.createParser(new RootCommas(text))));
    this.notes = notes;
  }

  @Override
  public Map<String, Object> next() throws IOException {
    text.beginRecord(line);
    json.opened = 0;
    try {
      Map<String, Object> record = record();
      count++;
      return record;
    } catch (UnexpectedEndOfInputException e) {
      if (count == 0) {
        throw malformed(e);
      }
      notes.dropLastLine(
          line, "the file ends within a record or list; it is read as far as it goes");
      return null;
    } catch (JacksonIOException e) {
      throw e.getCause();
    } catch (JacksonException e) {
      throw malformed(e);
    }
  }

  private Map<String, Object> record() throws IOException {
    JsonToken token = json.nextToken();
    boolean mayWrap = token == JsonToken.START_OBJECT && count == 0;
    if (token == JsonToken.START_ARRAY && count == 0) {
      token = json.nextToken();
    }
    if (token == JsonToken.END_ARRAY) {
      listEnded = true;
      if (wrapped && fieldsUpToRecords(new LinkedHashMap<>()) != null) {
        throw new IllegalArgumentException("there is a second list of records; a file has one");
      }
      token = json.nextToken();
    }
    if (token == null) {
      return null;
    }
    line = json.currentTokenLocation().getLineNr();
    text.beginRecord(line);
    if (listEnded) {
      throw new IllegalArgumentException(
          "there is more after the list of records; a file has one list, or none");
    }
    if (token != JsonToken.START_OBJECT) {
      throw new IllegalArgumentException(
          "there is " + json.getString() + " where a JSON object must be that records an event");
    }
    if (!mayWrap) {
      return OBJECT.readValue(json);
    }
    Map<String, Object> fields = new LinkedHashMap<>();
    Map<String, Object> first = fieldsUpToRecords(fields);
    wrapped = first != null;
    return wrapped ? first : fields;
  }

  /**
   * Reads the fields of an object, up to its end or to a list of records.
   *
   * @return the first record of that list, or null at the end of the object
   */
  private Map<String, Object> fieldsUpToRecords(Map<String, Object> fields) throws IOException {
    for (String name = json.nextName(); name != null; name = json.nextName()) {
      if (json.nextToken() != JsonToken.START_ARRAY) {
        fields.put(name, VALUE.readValue(json));
        continue;
      }
      List<Object> list = new ArrayList<>();
      while (json.nextToken() != JsonToken.END_ARRAY) {
        if (list.isEmpty() && json.isExpectedStartObjectToken() && !name.equals("value")) {
          long begins = json.currentTokenLocation().getLineNr();
          Map<String, Object> first = OBJECT.readValue(json);
          if (isRecord(first) && !isRecord(fields)) {
            line = begins;
            return first;
          }
          list.add(first);
        } else {
          list.add(VALUE.readValue(json));
        }
      }
      fields.put(name, list);
    }
    return null;
  }

  private static boolean isRecord(Map<String, Object> object) {
    RecordFields fields = new RecordFields(object);
    return fields.mayBeEvent() && (fields.has(RecordFields.F) || fields.has("input"));
  }

  private IllegalArgumentException malformed(JacksonException e) {
    line = e.getLocation() == null ? line : Math.max(1, e.getLocation().getLineNr());
    int column = e.getLocation() == null ? 1 : e.getLocation().getColumnNr();
    return new IllegalArgumentException(
        LimitedJson.exceeded(e)
            .orElse("invalid JSON at column " + column + ": " + LimitedJson.problem(e)),
        e);
  }

  @Override
  public long line() {
    return line;
  }

  /** Counts the lists and objects of a record, because each takes far more memory than its text. */
  private static final class CountingParser extends JsonParserDelegate {
    private int opened;

    CountingParser(JsonParser parser) {
      super(parser);
    }

    @Override
    public JsonToken nextToken() {
      JsonToken token = delegate.nextToken();
      if (token != null && token.isStructStart() && ++opened > Limits.JSON_COLLECTIONS) {
        throw new Limits.Exceeded(Limits.TOO_MANY_COLLECTIONS);
      }
      return token;
    }

    @Override
    public String nextName() {
      return delegate.nextName();
    }
  }
}
