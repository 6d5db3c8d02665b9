package dev.ordeal.targetapi.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.targetapi.request.SingleRequest;
import dev.ordeal.targetapi.yaml.Fields;
import dev.ordeal.targetapi.yaml.Value;
import java.math.BigDecimal;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * An HTTP request with placeholders. Each value is escaped for the part of the request that it is
 * in.
 */
final class HttpRequestTemplate {
  static final List<String> KEYS = List.of("request", "headers", "body", "json", "form");

  private static final Pattern LINE = Pattern.compile("([A-Z]+) (/[!-~]*)");
  private static final Pattern HEADER_NAME = Pattern.compile("[A-Za-z0-9_-]+");
  private static final Pattern HEADER_VALUE = Pattern.compile("[ -~]*");
  private static final String CONTENT_TYPE = "Content-Type";
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  /** A part of a request, given the values of the placeholders. */
  private interface Part<T> extends Function<Map<String, Object>, T> {}

  private final List<String> names;
  private final List<Template> all = new ArrayList<>();
  private final String method;
  private final Template path;
  private final Map<String, Part<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  private final Part<String> body;

  /**
   * Reads a request.
   *
   * @param common the headers of all requests
   * @param names the placeholders that may occur
   */
  HttpRequestTemplate(Fields fields, Optional<Value> common, List<String> names) {
    this.names = names;
    Value request = fields.required("request");
    Matcher line = LINE.matcher(request.text());
    if (!line.matches()) {
      throw request.wrong("expected a method and a path without blanks, such as GET /kv/${key}");
    }
    method = line.group(1);
    path = kept(Template.read(request, line.group(2), names));
    body = body(fields);
    common.ifPresent(this::headers);
    fields.optional("headers").ifPresent(this::headers);
  }

  private Template kept(Template template) {
    all.add(template);
    return template;
  }

  private void headers(Value given) {
    given
        .entries()
        .forEach((name, value) -> {
          Template template = kept(Template.read(value, names));
          if (!HEADER_NAME.matcher(name).matches()
              || !HEADER_VALUE.matcher(value.scalar()).matches()) {
            throw value.wrong("a header has a word as its name, and one line of ASCII");
          }
          headers.put(name, values -> template.fill(values, HttpRequestTemplate::inHeader));
        });
  }

  private Part<String> body(Fields fields) {
    if (Stream.of("body", "json", "form").flatMap(key -> fields.optional(key).stream()).count()
        > 1) {
      throw fields.wrong("give only one of body, json and form");
    }
    if (fields.optional("json").isPresent()) {
      headers.put(CONTENT_TYPE, values -> "application/json");
      Part<JsonNode> json = json(fields.required("json"));
      return values -> json.apply(values).toString();
    }
    if (fields.optional("form").isPresent()) {
      headers.put(CONTENT_TYPE, values -> "application/x-www-form-urlencoded");
      return form(fields.required("form"));
    }
    return fields.optional("body").map(this::plain).orElse(values -> "");
  }

  private Part<String> plain(Value value) {
    Template template = kept(Template.read(value, names));
    if (!template.placeholders().isEmpty() && !template.isPlaceholder()) {
      throw value.wrong(
          "a value cannot be escaped within a body: give the placeholder alone, or use json or form");
    }
    return values -> template.fill(values, UnaryOperator.identity());
  }

  private Part<String> form(Value value) {
    Map<String, Template> form = new LinkedHashMap<>();
    value.entries().forEach((name, field) -> form.put(name, kept(Template.read(field, names))));
    return values ->
        form.entrySet().stream()
            .map(field ->
                inUrl(field.getKey())
                    + "="
                    + inUrl(field.getValue().fill(values, UnaryOperator.identity())))
            .collect(Collectors.joining("&"));
  }

  private Part<JsonNode> json(Value value) {
    if (value.isMapping()) {
      Map<Template, Part<JsonNode>> fields = new LinkedHashMap<>();
      value
          .entries()
          .forEach(
              (name, field) -> fields.put(kept(Template.read(field, name, names)), json(field)));
      return values -> {
        ObjectNode object = JSON.objectNode();
        fields.forEach((name, field) ->
            object.set(name.fill(values, UnaryOperator.identity()), field.apply(values)));
        return object;
      };
    }
    if (value.isList()) {
      List<Part<JsonNode>> elements =
          value.isEmptyList() ? List.of() : value.list().stream().map(this::json).toList();
      return values -> {
        ArrayNode array = JSON.arrayNode();
        elements.forEach(element -> array.add(element.apply(values)));
        return array;
      };
    }
    if (!(value.plain() instanceof String)) {
      JsonNode constant = node(value.plain());
      return values -> constant;
    }
    Template template = kept(Template.read(value, names));
    return values ->
        node(
            template.isPlaceholder()
                ? template.placeholders().get(0).in(values)
                : template.fill(values, UnaryOperator.identity()));
  }

  private static JsonNode node(Object plain) {
    if (plain instanceof Boolean flag) {
      return JSON.booleanNode(flag);
    }
    if (plain instanceof Number number) {
      return JSON.numberNode(new BigDecimal(number.toString()));
    }
    return plain == null ? JSON.nullNode() : JSON.stringNode(plain.toString());
  }

  private static String inUrl(String text) {
    return URLEncoder.encode(text, UTF_8).replace("+", "%20");
  }

  private static String inHeader(String text) {
    if (!HEADER_VALUE.matcher(text).matches()) {
      throw new IllegalArgumentException("a header cannot hold this value: use :base64");
    }
    return text;
  }

  boolean isGet() {
    return method.equals("GET");
  }

  boolean uses(String name) {
    return all.stream().anyMatch(template -> template.uses(name));
  }

  /**
   * Returns the request with these values.
   *
   * @throws IllegalArgumentException if a header cannot hold one
   */
  SingleRequest.Request fill(Map<String, Object> values) {
    Map<String, String> filled = new LinkedHashMap<>();
    headers.forEach((name, value) -> filled.put(name, value.apply(values)));
    return new SingleRequest.Request(
        method, path.fill(values, HttpRequestTemplate::inUrl), filled, body.apply(values));
  }
}
