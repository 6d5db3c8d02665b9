package dev.ordeal.environments;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Quotes what real runtimes and test runners have printed. {@code capture.sh} has the programs. */
class TracebacksTests {
  private static final Path FOLDER = Path.of("src/test/resources/tracebacks");

  static Stream<Arguments> captured() throws IOException {
    return Files.readAllLines(FOLDER.resolve("quotes.tsv")).stream()
        .map(row -> row.split("\t", 2))
        .map(row -> Arguments.of(row[0], row[1]));
  }

  /** The address of an object differs in each capture. */
  private static String output(String name) throws IOException {
    return Files.readString(FOLDER.resolve(name + ".txt")).replaceAll(" at 0x\\w+>", " at 0x0>");
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("captured")
  void the_exception_is_quoted_with_its_message(String name, String quote) throws IOException {
    assertThat(ErrorLines.cause(output(name))).contains(quote);
    assertThat(ErrorLines.of(output(name))).containsExactly(quote);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("captured")
  void the_prefix_of_compose_and_carriage_returns_hide_nothing(String name, String quote)
      throws IOException {
    String prefixed =
        output(name).lines().map(line -> "web-1  | " + line + "\r\n").collect(Collectors.joining());

    assertThat(ErrorLines.cause(prefixed).orElseThrow()).endsWith(quote);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "django", "flask", "gunicorn", "python-during", "python-prefixed", "python-json",
        "java-chain", "java-logged", "node-aggregate", "node-logged", "node-plain", "ruby-cause",
        "ruby-source", "php-next", "go-server"
      })
  void a_log_has_no_other_error_than_its_exception(String name) throws IOException {
    List<Containers.LogEntry> log =
        output(name).lines().map(line -> new Containers.LogEntry(7, line)).toList();

    assertThat(ErrorLines.errorsIn(log))
        .containsOnly(new Containers.LogEntry(7, ErrorLines.cause(output(name)).orElseThrow()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "gunicorn-boot",
        "python-psycopg",
        "node-event",
        "ruby-source",
        "php-plain",
        "go-panic",
        "go-goroutines"
      })
  void the_last_words_of_a_crash_are_its_exception(String name) throws IOException {
    assertThat(ErrorLines.lastWords(output(name).lines().toList()))
        .isEqualTo(ErrorLines.cause(output(name)));
  }

  @Test
  void an_exception_that_a_program_has_survived_is_not_why_it_ends() throws IOException {
    String output = output("flask") + "served\n".repeat(20) + "FATAL: the disk is full";

    assertThat(ErrorLines.cause(output)).contains("FATAL: the disk is full");
    assertThat(ErrorLines.lastWords(output.lines().toList())).contains("FATAL: the disk is full");
  }

  @Test
  void secrets_are_masked_in_each_line_of_a_message_and_in_its_cause() throws IOException {
    String output =
        output("java-chain")
            .replace("no start", "no start\nwith password=madeUp81x3")
            .replace("Connection refused", "postgres://shop:madeUp81x3@db/shop");

    assertThat(ErrorLines.cause(output).orElseThrow())
        .contains("caused by")
        .doesNotContain("madeUp");
  }

  @Test
  void outputs_that_are_cut_off_and_mixed_give_a_short_line_or_none() throws IOException {
    List<List<String>> outputs = new ArrayList<>();
    for (Arguments each : captured().toList()) {
      outputs.add(output(each.get()[0].toString()).lines().toList());
    }
    SplittableRandom random = new SplittableRandom(1);
    for (int round = 0; round < 2_000; round++) {
      List<String> mixed = new ArrayList<>();
      for (int piece = 0; piece < 3; piece++) {
        List<String> lines = outputs.get(random.nextInt(outputs.size()));
        int from = random.nextInt(lines.size());
        mixed.addAll(lines.subList(from, random.nextInt(from, lines.size()) + 1));
      }
      Collections.swap(mixed, random.nextInt(mixed.size()), random.nextInt(mixed.size()));

      int free = 0;
      for (Traceback each : Tracebacks.in(mixed)) {
        assertThat(List.of(free, each.from(), each.to() - 1, mixed.size() - 1)).isSorted();
        assertThat(each.quote().orElse("")).hasSizeLessThan(700).doesNotContain("\n");
        free = each.to();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "a.", "a::", "[a] ", " ", "(", "\"", "\\n", "at a:1", "a:1:in `"})
  void a_long_line_is_no_traceback(String piece) {
    String line = piece.repeat(19_000 / piece.length());

    assertThat(ErrorLines.finalException(List.of(line, "\tat A.b(A.java:1)", line + "}")))
        .isEmpty();
  }
}
