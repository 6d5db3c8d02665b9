package dev.ordeal.environments.stdio;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** Writes all messages of a trial to a file, one JSON object a line. */
final class MessageFile implements AutoCloseable {
  private final Path file;
  private final BufferedWriter writer;
  private boolean closed;

  MessageFile(Path file) throws IOException {
    this.file = file;
    this.writer = Files.newBufferedWriter(file);
  }

  /**
   * Adds a message.
   *
   * @param nanos the time since the cluster was launched
   * @param fate what happened to it if it did not arrive; else null
   */
  synchronized void write(long nanos, long id, Message message, String fate) {
    if (closed) {
      return;
    }
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("time", nanos);
    fields.put("id", id);
    fields.put("src", message.src());
    fields.put("dest", message.dest());
    fields.put("body", message.body());
    if (fate != null) {
      fields.put("fate", fate);
    }
    try {
      writer.write(Message.json(fields));
      writer.write('\n');
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file, e);
    }
  }

  /** Copies what was written so far. */
  synchronized void copyTo(Path copy) throws IOException {
    if (!closed) {
      writer.flush();
    }
    Files.copy(file, copy);
  }

  @Override
  public synchronized void close() throws IOException {
    closed = true;
    writer.close();
  }
}
