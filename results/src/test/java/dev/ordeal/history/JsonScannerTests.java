package dev.ordeal.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** Checks that the scanner accepts the same JSON as Jackson, with the same values. */
class JsonScannerTests {
  private static final int TEXTS = 20_000;

  private static final ObjectMapper JACKSON =
      JsonMapper.builder()
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  private static final List<String> PIECES =
      List.of(
          "{",
          "}",
          "[",
          "]",
          ",",
          ":",
          " ",
          "\t",
          "\r",
          "\"a\"",
          "\"b\":",
          "\"a\":1",
          "\"\\u00e9\"",
          "\"é\\n\\\"\\/\"",
          "\"\\ud83d\\ude00\"",
          "\"😀\"",
          "\"\\x\"",
          "\"\\u12\"",
          "\"",
          "\\",
          "\u0001",
          "null",
          "true",
          "false",
          "nul",
          "truee",
          "0",
          "-0",
          "7",
          "-12",
          "01",
          "1.5",
          "-0.0",
          ".5",
          "1.",
          "1e3",
          "1E-2",
          "2e+1",
          "1e",
          "1e999",
          "+1",
          "-",
          "- 1",
          "1 .5",
          "1e +5",
          "999999999999999999",
          "9223372036854775807",
          "-9223372036854775808",
          "9223372036854775808",
          "NaN",
          "'a'",
          "//",
          "a");

  @Test
  void reads_what_jackson_reads() {
    int valid = 0;
    for (int seed = 0; seed < TEXTS; seed++) {
      Random random = new Random(seed);
      StringBuilder text = new StringBuilder();
      append(text, random, 0);
      for (int changes = random.nextInt(3); changes > 0; changes--) {
        text.insert(random.nextInt(text.length() + 1), piece(random));
      }

      String expected = byJackson(text.toString());

      assertThat(byScanner(text.toString())).as("seed %d: %s", seed, text).isEqualTo(expected);
      valid += expected.equals("invalid") ? 0 : 1;
    }
    assertThat(valid).isBetween(TEXTS / 10, TEXTS * 9 / 10);
  }

  /** Appends a value that is often valid. */
  private static void append(StringBuilder text, Random random, int depth) {
    int kind = depth == 3 ? 0 : random.nextInt(4);
    if (kind < 2) {
      text.append(piece(random));
      return;
    }
    text.append(kind == 2 ? '[' : '{');
    for (int i = 0, size = random.nextInt(4); i < size; i++) {
      text.append(i == 0 ? "" : ",").append(kind == 2 ? "" : "\"" + (char) ('a' + i) + "\":");
      append(text, random, depth + 1);
    }
    text.append(kind == 2 ? ']' : '}');
  }

  private static String piece(Random random) {
    return PIECES.get(random.nextInt(PIECES.size()));
  }

  private static String byJackson(String text) {
    try {
      return String.valueOf(JsonValue.canonical(JACKSON.readValue(utf8(text), Object.class)));
    } catch (JacksonException | IllegalArgumentException e) {
      return "invalid";
    }
  }

  private static String byScanner(String text) {
    JsonScanner json = open(utf8(text));
    try {
      Object value = json.value(false);
      return json.atEnd() ? String.valueOf(value) : "invalid";
    } catch (IllegalArgumentException e) {
      return "invalid";
    }
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static JsonScanner open(byte... bytes) {
    JsonScanner json = new JsonScanner();
    json.open(bytes, 0, bytes.length);
    return json;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          [1 2] | invalid JSON at column 4: expected ',', found '2'
          {"a":1,} | invalid JSON at column 8: expected a field name in quotes, found '}'
          [1,é] | invalid JSON at column 4: expected a value, found 'é'
          [nil] | invalid JSON at column 3: expected 'null', found 'i'
          [-x] | invalid JSON at column 3: expected a digit, found 'x'
          [007] | invalid JSON at column 5: a number has a leading zero
          "a | invalid JSON at column 3: expected the closing quote of a string before the line ends
          ["a\\x"] | invalid JSON at column 7: a string has the escape \\x
          """)
  void says_where_json_is_invalid(String text, String problem) {
    JsonScanner json = open(utf8(text));

    assertThatIllegalArgumentException().isThrownBy(() -> json.value(false)).withMessage(problem);
  }

  @Test
  void refuses_strings_that_are_not_utf8() {
    JsonScanner json = open("\"\u00e4\"".getBytes(StandardCharsets.ISO_8859_1));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> json.value(false))
        .withMessage("invalid JSON at column 2: the string that begins here is not UTF-8");
  }

  @Test
  void refuses_deep_nesting_instead_of_ending_the_stack() {
    JsonScanner json = open(utf8("[".repeat(100_000)));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> json.value(false))
        .withMessageContaining("nested more than 256 deep");
  }

  @Test
  void a_list_may_contain_itself_and_more() {
    JsonScanner scanner = new JsonScanner();
    String numbers = "1,2,3,4,5,6,7,8,9";
    String text = "[" + numbers + ",[" + numbers + ",10]]";
    for (int i = 0; i < 3; i++) {
      scanner.open(text.getBytes(StandardCharsets.UTF_8), 0, text.length());
      assertThat(scanner.value(false)).hasToString(text.replace(",", ", "));
    }
  }

  /** The scanner parses only what is new in a list that begins like an earlier one. */
  @Test
  void lists_that_grow_or_differ_are_read_as_by_jackson() throws IOException {
    Random random = new Random(7);
    JsonScanner scanner = new JsonScanner();
    List<Object> held = new ArrayList<>();
    List<Object> values = new ArrayList<>();
    for (int line = 0; line < TEXTS; line++) {
      if (random.nextInt(50) == 0) {
        held = new ArrayList<>(held.subList(0, random.nextInt(held.size() + 1)));
      }
      for (int more = random.nextInt(4); more > 0; more--) {
        held.add(random.nextInt(20) == 0 ? List.of(1, "a") : (Object) random.nextInt(200));
      }
      List<Object> read = held.subList(0, held.size() - random.nextInt(held.size() / 4 + 1));
      String text = JACKSON.writeValueAsString(List.of(random.nextInt(2) == 0 ? "x" : "y", read));
      if (random.nextInt(10) == 0) {
        text = text.replaceFirst(",(?=[^,]*$)", random.nextBoolean() ? " , " : ",,");
      }
      byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
      scanner.open(bytes, 0, bytes.length);
      if (text.contains(",,")) {
        assertThatIllegalArgumentException().isThrownBy(() -> scanner.value(false));
        continue;
      }
      Object expected = JsonValue.canonical(JACKSON.readValue(text, Object.class));
      Object found = scanner.value(false);
      assertThat(found).isEqualTo(expected).hasSameHashCodeAs(expected);
      assertThat(expected).isEqualTo(found);
      values.add(found);
      Object other = values.get(random.nextInt(values.size()));
      assertThat(found.equals(other)).isEqualTo(found.toString().equals(other.toString()));
    }
  }
}
