package dev.ordeal.node.trace;

import dev.ordeal.node.format.FormatVersion;
import dev.ordeal.node.invariant.NodeObserver;
import dev.ordeal.node.paxos.Ballot;
import dev.ordeal.node.paxos.GroupView;
import dev.ordeal.node.paxos.LogRecord;
import dev.ordeal.node.paxos.Message;
import dev.ordeal.node.paxos.Output;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads the trace of one node and reports its events to a {@link NodeObserver}, in order. */
final class TraceReader {

  /** The state of a group in a trace. */
  private record TracedGroup(
      int group,
      Ballot promised,
      long chosen,
      long applied,
      long accepted,
      long stateHash,
      boolean isLeading,
      Ballot leading)
      implements GroupView {
    /** Traces do not tell, and only a live cluster needs it. */
    @Override
    public boolean isMember() {
      return true;
    }

    /** Traces do not tell. */
    @Override
    public boolean hasLease() {
      return false;
    }
  }

  /** A process recovered records that the trace does not contain. */
  static final class GapException extends Exception {
    private static final long serialVersionUID = 1L;

    GapException(String message) {
      super(message);
    }
  }

  private final Path file;
  private final NodeObserver observer;

  /** The records handed to the disk, from number {@code writtenFrom} on. */
  private final List<LogRecord> written = new ArrayList<>();

  private long writtenFrom;

  /** How often the node may still begin with an empty disk, because its data was deleted. */
  private int wipes;

  private boolean hasStarted;

  private TraceReader(Path file, int wipes, NodeObserver observer) {
    this.file = file;
    this.wipes = wipes;
    this.observer = observer;
  }

  /**
   * Reads a trace. A process that was killed may have left an incomplete last line, which is
   * skipped.
   *
   * @throws IOException if the file cannot be read or is not a trace
   * @throws GapException if a process recovered records that the trace does not contain
   */
  static void read(Path file, int wipes, NodeObserver observer) throws IOException, GapException {
    new TraceReader(file, wipes, observer).read();
  }

  /** The first line of a trace, which has the size of the cluster; null if the file is empty. */
  static TraceLine first(Path file) throws IOException {
    try (BufferedReader in = Files.newBufferedReader(file, StandardCharsets.UTF_8)) {
      String text = in.readLine();
      if (text == null) {
        return null;
      }
      TraceLine line = TraceLine.parse(text);
      line.checkVersion();
      return line;
    } catch (IllegalArgumentException e) {
      throw new IOException(file + ", line 1: " + e.getMessage(), e);
    }
  }

  /** Refuses a file whose first line names another version. That line may also be cut off. */
  static void checkVersion(Path file) throws IOException {
    // Not Files.newBufferedReader, which fails on a character that a kill has cut in two.
    try (BufferedReader in =
        new BufferedReader(
            new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
      String text = in.readLine();
      TraceLine line = text == null ? null : parse(text);
      if (line != null) {
        line.checkVersion();
      }
    } catch (IllegalArgumentException e) {
      throw new IOException(file + ", line 1: " + e.getMessage(), e);
    }
  }

  private void read() throws IOException, GapException {
    try (BufferedReader in = Files.newBufferedReader(file, StandardCharsets.UTF_8)) {
      long number = 0;
      String torn = null;
      for (String text = in.readLine(); text != null; text = in.readLine()) {
        number++;
        TraceLine line = parse(text);
        if (torn != null && (line == null || !line.has("process"))) {
          throw new IOException(
              file + ", line " + (number - 1) + ": not a line of a trace: " + torn);
        }
        torn = line == null ? text : null;
        if (line != null) {
          take(line, number);
        }
      }
    }
  }

  private static TraceLine parse(String text) {
    try {
      return TraceLine.parse(text);
    } catch (IllegalArgumentException cutOff) {
      return null;
    }
  }

  private void take(TraceLine line, long number) throws IOException, GapException {
    try {
      if (line.has("process")) {
        recovered(line);
      } else if (line.has("persist")) {
        persisting(line);
      } else if (line.has("durable")) {
        observer.durable(line.count("durable"));
      } else if (line.has("send")) {
        observer.released(new Output.Send("", message(line), line.count("after")));
      } else if (line.has("failed")) {
        observer.failed(line.text("failed"));
      } else {
        observer.stepped(List.of(view(line)));
      }
    } catch (IllegalArgumentException e) {
      throw new IOException(file + ", line " + number + ": " + e.getMessage(), e);
    }
  }

  private void recovered(TraceLine line) throws GapException {
    line.checkVersion();
    boolean isNewDisk = line.has(TraceWriter.NEW_DISK) && line.flag(TraceWriter.NEW_DISK);
    if (isNewDisk && hasStarted && wipes > 0) {
      wipes--;
      observer.beganDisk();
      written.clear();
      writtenFrom = 0;
    }
    hasStarted = true;
    // Traces from before there were snapshots lack it, and hash records without epochs.
    boolean isOld = !line.has("skipped");
    long skipped = isOld ? 0 : line.count("skipped");
    int known = line.number("known");
    long from = skipped - writtenFrom;
    if (known > 0 && (from < 0 || from + known > written.size())) {
      throw new GapException(
          "recovered at least %s log records after %s older ones, but its trace has only %s"
              .formatted(known, skipped, writtenFrom + written.size()));
    }
    List<LogRecord> found = new ArrayList<>();
    if (known > 0) {
      found.addAll(written.subList((int) from, (int) from + known));
    }
    if (RecordsHash.of(found, isOld ? FormatVersion.V3 : FormatVersion.V4) != line.hex("hash")) {
      throw new GapException(
          "recovered " + known + " log records that differ from those in its trace");
    }
    line.lines("recovered").forEach(each -> found.add(RecordJson.read(each)));
    observer.recovered(line.count("process"), skipped, found);
    written.clear();
    written.addAll(found);
    writtenFrom = skipped;
  }

  private void persisting(TraceLine line) {
    List<LogRecord> records = new ArrayList<>();
    line.lines("records").forEach(each -> records.add(RecordJson.read(each)));
    written.addAll(records);
    observer.persisting(new Output.Persist(line.count("persist"), records));
  }

  private static Message message(TraceLine line) {
    int group = line.number("group");
    Ballot ballot = line.ballot("ballot");
    return switch (Message.Kind.valueOf(line.text("send"))) {
      case PREPARE -> new Message.Prepare(group, ballot, 0);
      case PROMISE -> new Message.Promise(group, ballot, 0, List.of(), 0);
      case NACK -> new Message.Nack(group, Ballot.ZERO, ballot);
      case ACCEPTED -> new Message.Accepted(group, ballot, line.count("upTo"));
      default -> throw new IllegalArgumentException("not a traced message: " + line.text("send"));
    };
  }

  /** The accepted slot is not traced; the chosen one in its place breaks no invariant. */
  private static TracedGroup view(TraceLine line) {
    long chosen = line.count("chosen");
    return new TracedGroup(
        line.number("group"),
        line.ballot("promised"),
        chosen,
        line.count("applied"),
        chosen,
        line.hex("state"),
        line.flag("leads"),
        line.ballot("leader"));
  }
}
