package dev.ordeal.report.page;

import dev.ordeal.history.text.Json;
import java.io.Serial;
import tools.jackson.core.SerializableString;
import tools.jackson.core.io.CharacterEscapes;
import tools.jackson.core.io.SerializedString;
import tools.jackson.databind.ObjectWriter;

/** Writes data as JSON for a script element; the data cannot end the element. */
final class ScriptData {
  private static final ObjectWriter WRITER = Json.JSON.writer().with(new HtmlSafe());

  private ScriptData() {}

  /** Returns the JSON of a tree, or of records. */
  static String json(Object data) {
    return Json.write(WRITER, data);
  }

  /** Escapes characters with a meaning in HTML, and line separators that old scripts reject. */
  private static final class HtmlSafe extends CharacterEscapes {
    @Serial private static final long serialVersionUID = 1L;

    @Override
    public int[] getEscapeCodesForAscii() {
      int[] codes = standardAsciiEscapesForJSON();
      for (char c : new char[] {'<', '>', '&', '\''}) {
        codes[c] = ESCAPE_STANDARD;
      }
      return codes;
    }

    @Override
    public SerializableString getEscapeSequence(int character) {
      return character == 0x2028 || character == 0x2029
          ? new SerializedString(String.format("\\u%04x", character))
          : null;
    }
  }
}
