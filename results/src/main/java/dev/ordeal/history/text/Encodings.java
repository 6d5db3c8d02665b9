package dev.ordeal.history.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import tools.jackson.core.ErrorReportConfiguration;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonEncoding;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.io.ContentReference;
import tools.jackson.core.io.IOContext;
import tools.jackson.core.json.ByteSourceJsonBootstrapper;
import tools.jackson.core.util.BufferRecycler;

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
    Charset charset = detected(first.getBytes(ISO_8859_1));
    byte[] mark = "\ufeff".getBytes(charset);
    if (first.startsWith(new String(mark, ISO_8859_1))) {
      head.position(mark.length);
    }
    return charset;
  }

  /** Every format begins with ASCII or a byte order mark, as JSON does. */
  private static Charset detected(byte[] first) throws TextException {
    try (IOContext context =
        new IOContext(
            StreamReadConstraints.defaults(),
            StreamWriteConstraints.defaults(),
            ErrorReportConfiguration.defaults(),
            new BufferRecycler(),
            ContentReference.unknown(),
            /* managedResource= */ false,
            JsonEncoding.UTF8)) {
      return Charset.forName(
          new ByteSourceJsonBootstrapper(context, first, 0, first.length)
              .detectEncoding()
              .getJavaName());
    } catch (JacksonException e) {
      throw new TextException(1, "the file is binary, not text; only gzip is unpacked");
    }
  }
}
