package dev.ordeal.history.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.Charset;

/** Finds the encoding of a file from its first bytes. A code page cannot be told from another. */
final class Encodings {
  private static final int MARK_BYTES = 8;

  private Encodings() {}

  /**
   * Returns the encoding, and skips the byte order mark.
   *
   * @throws TextException if the bytes are those of a known binary format
   */
  static Charset of(ByteBuffer head) throws TextException {
    String first = ISO_8859_1.decode(head.slice(0, Math.min(MARK_BYTES, head.limit()))).toString();
    if (first.startsWith("PK\3\4") || first.startsWith("\u00d0\u00cf\u0011\u00e0")) {
      throw new TextException(
          1, "the file is a workbook or a zip archive; save it as CSV UTF-8, or unpack it");
    }
    if (first.startsWith("JEPSEN\0")) {
      throw new TextException(
          0,
          "this is Jepsen's binary file of a run; check the history.edn or history.txt of the run");
    }
    if (first.startsWith("\u00ef\u00bb\u00bf")) {
      return after(3, head, UTF_8);
    }
    if (first.startsWith("\u00ff\u00fe\0\0")) {
      return after(4, head, Charset.forName("UTF-32LE"));
    }
    if (first.startsWith("\0\0\u00fe\u00ff")) {
      return after(4, head, Charset.forName("UTF-32BE"));
    }
    if (first.startsWith("\u00ff\u00fe")) {
      return after(2, head, UTF_16LE);
    }
    if (first.startsWith("\u00fe\u00ff")) {
      return after(2, head, UTF_16BE);
    }
    // Every format begins with ASCII, of which UTF-16 makes each second byte zero.
    if (first.indexOf(0) >= 0 && first.matches("([^\0]\0){4}|(\0[^\0]){4}")) {
      return first.charAt(0) == 0 ? UTF_16BE : UTF_16LE;
    }
    return UTF_8;
  }

  private static Charset after(int mark, ByteBuffer head, Charset charset) {
    head.position(mark);
    return charset;
  }
}
