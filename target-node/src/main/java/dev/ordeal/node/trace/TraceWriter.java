package dev.ordeal.node.trace;

import dev.ordeal.node.format.FormatVersion;
import dev.ordeal.node.json.CanonicalJson;
import dev.ordeal.node.paxos.Ballot;
import dev.ordeal.node.paxos.GroupView;
import dev.ordeal.node.paxos.LogRecord;
import dev.ordeal.node.paxos.Message;
import dev.ordeal.node.paxos.Output;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends the events that {@link TraceCheck} needs to a file, one per line. A line has been handed
 * to the kernel when the method returns, so it survives the process but not the machine.
 *
 * <p>If a write fails, the trace is deleted, because an incomplete trace would show false
 * violations. Thread-safe.
 */
public final class TraceWriter {
  /** Begins the line in the node's log that says that the trace was lost. */
  public static final String DELETED = "cannot write the trace, deleting it:";

  static final String NEW_DISK = "newDisk";

  private static final Logger LOG = LoggerFactory.getLogger(TraceWriter.class);

  /** Older records are certainly in the trace already, because no frame holds this many. */
  private static final int TAIL_RECORDS = 4096;

  /** The fields of a group that cause a new line when they change. */
  private record TracedState(
      Ballot promised, long chosen, long applied, boolean leads, Ballot leader) {
    static TracedState of(GroupView view) {
      return new TracedState(
          view.promised(), view.chosen(), view.applied(), view.isLeading(), view.leading());
    }
  }

  private final Path path;
  private final Map<Integer, TracedState> lastStates = new TreeMap<>();
  private final RandomAccessFile file;
  private volatile boolean open;

  private TraceWriter(Path path, RandomAccessFile file) {
    this.path = path;
    this.file = file;
    this.open = file != null;
  }

  /** A writer that writes nothing. */
  public static TraceWriter none() {
    return new TraceWriter(null, null);
  }

  /**
   * Checks that this program can continue a trace, which need not exist.
   *
   * @throws IOException if it has a later version, or cannot be read
   */
  public static void checkVersion(Path path) throws IOException {
    if (Files.isRegularFile(path)) {
      TraceReader.checkVersion(path);
    }
  }

  /**
   * Opens a trace, and continues it if earlier processes of the node have written to it.
   *
   * @throws IOException if the file cannot be written
   */
  public static TraceWriter open(Path path) throws IOException {
    RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw");
    long size = file.length();
    TraceWriter trace = new TraceWriter(path, file);
    if (size > 0) {
      file.seek(size - 1);
      boolean torn = file.read() != '\n';
      if (torn) {
        trace.append("\n");
      }
    }
    return trace;
  }

  /**
   * A process has started and recovered these records from its disk.
   *
   * @param isNewDisk whether the disk was empty
   * @param skipped the number of older records that are no longer on disk
   */
  public void recovered(
      long incarnation,
      boolean isNewDisk,
      int members,
      int replicas,
      long skipped,
      List<LogRecord> records) {
    if (!open) {
      return;
    }
    int known = Math.max(0, records.size() - TAIL_RECORDS);
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("process", incarnation);
    json.put(NEW_DISK, isNewDisk);
    json.put("members", members);
    json.put("replicas", replicas);
    json.put("skipped", skipped);
    json.put("known", known);
    json.put("hash", Long.toHexString(RecordsHash.of(records.subList(0, known), FormatVersion.V4)));
    json.put("recovered", write(records.subList(known, records.size())));
    append(line(json));
  }

  /** The core has taken a step; writes the records to persist and the groups that changed. */
  public void stepped(List<Output> outputs, List<GroupView> groups) {
    if (!open) {
      return;
    }
    StringBuilder lines = new StringBuilder();
    for (Output each : outputs) {
      if (each instanceof Output.Persist persist) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("persist", persist.ticket());
        json.put("records", write(persist.records()));
        lines.append(line(json));
      }
    }
    for (GroupView view : groups) {
      TracedState state = TracedState.of(view);
      if (!state.equals(lastStates.put(view.group(), state))) {
        lines.append(line(view(view)));
      }
    }
    append(lines.toString());
  }

  /** Every ticket up to this one is durable; call it before anything depends on that. */
  public void durable(long upTo) {
    if (!open) {
      return;
    }
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("durable", upTo);
    append(line(json));
  }

  /** A message leaves; most kinds concern no invariant and are not written. */
  public void released(Output.Send send) {
    if (!open) {
      return;
    }
    Message message = send.message();
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("send", message.kind().name());
    json.put("group", message.group());
    switch (message.kind()) {
      case PREPARE -> json.put("ballot", RecordJson.ballot(((Message.Prepare) message).ballot()));
      case PROMISE -> json.put("ballot", RecordJson.ballot(((Message.Promise) message).ballot()));
      case NACK -> json.put("ballot", RecordJson.ballot(((Message.Nack) message).promised()));
      case ACCEPTED -> {
        Message.Accepted accepted = (Message.Accepted) message;
        json.put("ballot", RecordJson.ballot(accepted.ballot()));
        json.put("upTo", accepted.upTo());
      }
      default -> {
        return;
      }
    }
    json.put("after", send.afterTicket());
    append(line(json));
  }

  /** The core threw an exception. */
  public void failed(Throwable cause) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("failed", String.valueOf(cause));
    append(line(json));
  }

  private static Map<String, Object> view(GroupView view) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("group", view.group());
    json.put("promised", RecordJson.ballot(view.promised()));
    json.put("chosen", view.chosen());
    json.put("applied", view.applied());
    json.put("state", Long.toHexString(view.stateHash()));
    json.put("leads", view.isLeading());
    json.put("leader", RecordJson.ballot(view.leading()));
    return json;
  }

  private static List<Object> write(List<LogRecord> records) {
    List<Object> json = new ArrayList<>(records.size());
    records.forEach(each -> json.add(RecordJson.write(each)));
    return json;
  }

  private static String line(Map<String, Object> json) {
    return CanonicalJson.write(json) + "\n";
  }

  private synchronized void append(String lines) {
    if (!open || lines.isEmpty()) {
      return;
    }
    try {
      file.write(lines.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      LOG.warn(DELETED + " {}: {}", path, e.getMessage());
      discard();
    }
  }

  private void discard() {
    open = false;
    try {
      file.close();
      Files.deleteIfExists(path);
    } catch (IOException e) {
      LOG.warn("cannot delete trace {}: {}", path, e.getMessage());
    }
  }

  /** Closes the file; later events are not written. */
  public synchronized void close() {
    if (open) {
      open = false;
      try {
        file.close();
      } catch (IOException e) {
        LOG.debug("cannot close trace: {}", e.getMessage());
      }
    }
  }
}
