package dev.ordeal.target.microraft.node;

import dev.ordeal.target.raft.RecordFile;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.impl.log.DefaultSnapshotEntryOrBuilder;
import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.log.SnapshotEntry;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStore;
import io.microraft.persistence.RestoredRaftState;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** What a node keeps on disk: one file, to which each change is appended. */
final class Journal implements RaftStore {
  private final RecordFile file;
  private final Optional<RestoredRaftState> restored;

  /** Reads the journal, and creates the file if needed. */
  Journal(Path path) throws IOException {
    State state = new State();
    file = new RecordFile(path, record -> state.apply(record.readUTF(), Encoding.read(record)));
    restored = state.restored();
  }

  /** Returns what the node knew when its last process ended; empty if it never ran. */
  Optional<RestoredRaftState> restored() {
    return restored;
  }

  private void append(String change, Object... values) throws IOException {
    ByteArrayOutputStream record = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(record);
    out.writeUTF(change);
    for (Object value : values) {
      Encoding.write(value, out);
    }
    file.append(record.toByteArray());
  }

  @Override
  public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState endpoint)
      throws IOException {
    append("endpoint", endpoint);
    flush();
  }

  @Override
  public void persistAndFlushInitialGroupMembers(RaftGroupMembersView members) throws IOException {
    append("members", members);
    flush();
  }

  @Override
  public void persistAndFlushTerm(RaftTermPersistentState term) throws IOException {
    append("term", term);
    flush();
  }

  @Override
  public void persistLogEntries(List<LogEntry> entries) throws IOException {
    append("entries", entries);
  }

  @Override
  public void persistSnapshotChunk(SnapshotChunk chunk) throws IOException {
    append("chunk", chunk);
  }

  @Override
  public void truncateLogEntriesFrom(long index) throws IOException {
    append("from", index);
  }

  @Override
  public void truncateLogEntriesUntil(long index) throws IOException {
    append("until", index);
  }

  /** Deletes nothing, since only the newest snapshot is restored. */
  @Override
  public void deleteSnapshotChunks(long index, int count) {}

  @Override
  public void flush() throws IOException {
    file.sync();
  }

  /** The state that the records add up to. */
  private static final class State {
    private RaftEndpointPersistentState endpoint;
    private RaftGroupMembersView members;
    private RaftTermPersistentState term;
    private SnapshotEntry snapshot;
    private final TreeMap<Long, LogEntry> entries = new TreeMap<>();
    private final TreeMap<Long, TreeMap<Integer, SnapshotChunk>> snapshots = new TreeMap<>();

    void apply(String change, Object value) {
      switch (change) {
        case "endpoint" -> endpoint = (RaftEndpointPersistentState) value;
        case "members" -> members = (RaftGroupMembersView) value;
        case "term" -> term = (RaftTermPersistentState) value;
        case "entries" -> ((List<?>) value).forEach(each -> add((LogEntry) each));
        case "chunk" -> add((SnapshotChunk) value);
        case "from" -> entries.tailMap((Long) value, true).clear();
        case "until" -> entries.headMap((Long) value, true).clear();
        default -> throw new IllegalStateException("unknown record " + change);
      }
    }

    private void add(LogEntry entry) {
      entries.put(entry.getIndex(), entry);
    }

    /** A snapshot counts once all of its chunks are there. Those of others may come in between. */
    private void add(SnapshotChunk chunk) {
      TreeMap<Integer, SnapshotChunk> chunks =
          snapshots.computeIfAbsent(chunk.getIndex(), index -> new TreeMap<>());
      chunks.put(chunk.getSnapshotChunkIndex(), chunk);
      if (chunks.size() == chunk.getSnapshotChunkCount()
          && (snapshot == null || snapshot.getIndex() < chunk.getIndex())) {
        snapshot =
            new DefaultSnapshotEntryOrBuilder()
                .setIndex(chunk.getIndex())
                .setTerm(chunk.getTerm())
                .setSnapshotChunks(List.copyOf(chunks.values()))
                .setGroupMembersView(chunk.getGroupMembersView())
                .build();
      }
    }

    Optional<RestoredRaftState> restored() {
      if (endpoint == null || members == null) {
        return Optional.empty();
      }
      long from = snapshot == null ? 0 : snapshot.getIndex();
      List<LogEntry> newer = List.copyOf(entries.tailMap(from, false).values());
      // The library stores no term before the first election, but demands one.
      RaftTermPersistentState known =
          term != null
              ? term
              : new DefaultRaftModelFactory().createRaftTermPersistentStateBuilder().build();
      return Optional.of(new RestoredRaftState(endpoint, members, known, snapshot, newer));
    }
  }
}
