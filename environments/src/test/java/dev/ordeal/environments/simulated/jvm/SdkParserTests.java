package dev.ordeal.environments.simulated.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SdkParserTests {
  private static String always(String condition) {
    return "{'antithesis_assert': {'hit': true, 'must_hit': true, 'assert_type': 'always', 'message': 'm', 'condition': %s, 'details': {'ratio': NaN}}}"
        .formatted(condition)
        .replace('\'', '"');
  }

  private static SdkParser parsed(String text) {
    SdkParser parser = new SdkParser();
    text.lines().forEach(line -> parser.addLine("n1", line));
    return parser;
  }

  private static boolean passes(String text) {
    SdkParser parser = parsed(text);
    return parser.doubt().isEmpty() && parser.assertions().violations().isEmpty();
  }

  @Test
  void a_message_of_one_line_or_of_several_is_read() {
    String indented = always("false").replace("{", "{\n ").replaceFirst("}$", "\n}");

    assertThat(parsed(always("false") + "\n\n" + indented).assertions().violations()).hasSize(2);
    assertThat(passes(always("true") + "\n\n" + indented.replace("false", "true"))).isTrue();
  }

  @Test
  void a_false_assertion_is_no_pass_wherever_it_is_cut_or_broken() {
    String whole = always("false");
    for (int length = 1; length <= whole.length(); length++) {
      for (String next :
          List.of("", always("true"), "\n" + always("true"), "\n" + whole.substring(length))) {
        String text = whole.substring(0, length) + next;
        assertThat(passes(text)).as(text).isFalse();
      }
    }
  }

  @Test
  void a_cut_after_the_outcome_loses_nothing() {
    String cut = always("true").replaceFirst("tio\".*", "");

    assertThat(passes(cut + always("true"))).isTrue();
    assertThat(parsed(cut + always("false")).assertions().violations()).hasSize(1);
  }

  @Test
  void json_without_an_outcome_is_no_pass() {
    assertThat(
            List.of(
                always("null"),
                always("false").replace("always", "Always"),
                always("false").replace("\"hit\"", "\"seen\""),
                "false"))
        .allSatisfy(text -> assertThat(parsed(text).doubt()).isPresent());
  }
}
