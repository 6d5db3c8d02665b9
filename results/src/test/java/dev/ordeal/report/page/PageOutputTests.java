package dev.ordeal.report.page;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class PageOutputTests {

  private static String text(String data) {
    PageOutput output = new PageOutput();
    output.setContext("p", null);
    output.writeUserContent(data);
    return output.toString();
  }

  private static String attribute(String data) {
    PageOutput output = new PageOutput();
    output.setContext("p", "title");
    output.writeUserContent(data);
    return output.toString();
  }

  @Test
  void escapes_characters_with_a_meaning_in_html() {
    assertThat(text("<a href='x'>&amp;</a>")).isEqualTo("&lt;a href='x'&gt;&amp;amp;&lt;/a&gt;");
    assertThat(attribute("\" onclick='boom()' \"")).doesNotContain("\"", "'");
  }

  @Test
  void keeps_letters_of_all_scripts_and_pairs_of_surrogates() {
    assertThat(text("ünï 漢字 \ud83d\ude00 →")).isEqualTo("ünï 漢字 \ud83d\ude00 →");
  }

  @Test
  void shows_invisible_and_illegal_characters_as_codes() {
    assertThat(text("a\u0000b\u202ec\ud800d\u2028e\uffff\u200b"))
        .isEqualTo("a\\u0000b\\u202ec\\ud800d\\u2028e\\uffff\\u200b");
  }

  @Test
  void writes_json_that_cannot_end_a_script() throws Exception {
    String data = SampleRuns.hostileText();

    String json = ScriptData.json(data);

    assertThat(json).doesNotContain("<", ">", "&", "'", "\u2028");
    assertThat(new JsonMapper().readTree(json).asString("")).isEqualTo(data);
  }
}
