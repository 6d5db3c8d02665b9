package dev.ordeal.environments.local;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.real.LastLine;
import dev.ordeal.report.log.ProcessMark;
import dev.ordeal.targetapi.log.Log;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** The log file of a node: its standard output and error, across restarts. */
final class NodeLog {
  private static final Log LOG = Log.of(NodeLog.class);

  /** The prefix of lines that the harness writes. */
  private static final String MARK = ProcessMark.LOCAL_PREFIX;

  /** The prefix of the line that marks a start; lines before it belong to an earlier process. */
  private static final String START = ProcessMark.LOCAL_START;

  /** Enough for the last stack trace of most logs. */
  private static final int TAIL_BYTES = 16 * 1024;

  private final Path file;

  NodeLog(Path directory) {
    file = directory.resolve(Deployment.NODE_LOG);
  }

  Path file() {
    return file;
  }

  /** Writes a line about an action of the harness. */
  void mark(String what) {
    String line = MARK + what + " at " + Instant.now().truncatedTo(ChronoUnit.MILLIS) + "\n";
    try {
      Files.writeString(file, line, UTF_8, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      LOG.warn("cannot write to the log {}", file, e);
    }
  }

  /** Writes a line that marks the start of a process. */
  void markStart(String node) {
    mark(START + node);
  }

  /** Returns the {@link LastLine} of what the node wrote since its start. */
  String lastLine() {
    try (SeekableByteChannel channel = Files.newByteChannel(file)) {
      long from = Math.max(0, channel.size() - TAIL_BYTES);
      channel.position(from);
      ByteBuffer tail = ByteBuffer.allocate(TAIL_BYTES);
      while (tail.hasRemaining() && channel.read(tail) >= 0) {
        // Keep reading until the end.
      }
      String text = new String(tail.array(), 0, tail.position(), UTF_8);
      String own = text.substring(Math.max(0, text.lastIndexOf(MARK + START)));
      return LastLine.of(own.lines().filter(line -> !line.startsWith(MARK)).toList());
    } catch (IOException e) {
      LOG.warn("cannot read the log {}", file, e);
      return LastLine.of(List.of());
    }
  }
}
