package dev.ordeal.harness.nightly;

import dev.ordeal.report.JsonFigure;
import java.util.OptionalDouble;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.module.SimpleModule;

/** Binds an {@link OptionalDouble} to JSON in the form of {@link JsonFigure}. */
final class OptionalNumbers {
  private OptionalNumbers() {}

  static SimpleModule module() {
    return new SimpleModule()
        .addSerializer(OptionalDouble.class, new Writer())
        .addDeserializer(OptionalDouble.class, new Reader());
  }

  private static final class Writer extends ValueSerializer<OptionalDouble> {
    @Override
    public void serialize(OptionalDouble value, JsonGenerator json, SerializationContext provider) {
      json.writePOJO(JsonFigure.of(value));
    }
  }

  private static final class Reader extends ValueDeserializer<OptionalDouble> {
    @Override
    public OptionalDouble deserialize(JsonParser json, DeserializationContext context) {
      return JsonFigure.read(json.<JsonNode>readValueAsTree());
    }

    @Override
    public OptionalDouble getNullValue(DeserializationContext context) {
      return OptionalDouble.empty();
    }
  }
}
