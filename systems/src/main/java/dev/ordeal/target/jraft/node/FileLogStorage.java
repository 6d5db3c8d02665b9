package dev.ordeal.target.jraft.node;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.codec.LogEntryDecoder;
import com.alipay.sofa.jraft.entity.codec.LogEntryEncoder;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import dev.ordeal.target.raft.RecordFile;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;

/**
 * Keeps the log in memory and in one file. Does what the library's own storage does, which is
 * native code: that cannot lose power in the simulation.
 *
 * <p>Each record in the file is a change: the first and last entry that it keeps, and those that it
 * adds.
 */
final class FileLogStorage implements LogStorage {
  private final Path path;
  private final boolean sync;
  private final TreeMap<Long, byte[]> entries = new TreeMap<>();
  private long first = 1;
  private RecordFile file;
  private LogEntryEncoder encoder;
  private LogEntryDecoder decoder;

  /**
   * Creates a storage that is not open yet.
   *
   * @param path the file, in a directory that exists
   * @param sync whether a change waits until it is on disk
   */
  FileLogStorage(Path path, boolean sync) {
    this.path = path;
    this.sync = sync;
  }

  @Override
  public synchronized boolean init(LogStorageOptions options) {
    encoder = options.getLogEntryCodecFactory().encoder();
    decoder = options.getLogEntryCodecFactory().decoder();
    try {
      file = new RecordFile(path, this::apply);
      RecordFile.forceName(path);
    } catch (IOException e) {
      return failed(e);
    }
    for (byte[] each : entries.values()) {
      LogEntry entry = decoder.decode(each);
      if (entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION) {
        add(entry, options.getConfigurationManager());
      }
    }
    return true;
  }

  private static void add(LogEntry entry, ConfigurationManager configurations) {
    ConfigurationEntry configuration = new ConfigurationEntry();
    configuration.setId(entry.getId());
    configuration.setConf(new Configuration(entry.getPeers(), entry.getLearners()));
    if (entry.getOldPeers() != null) {
      configuration.setOldConf(new Configuration(entry.getOldPeers(), entry.getOldLearners()));
    }
    configurations.add(configuration);
  }

  private static boolean failed(IOException problem) {
    System.out.println("The log cannot be written or read: " + problem);
    return false;
  }

  /** Does nothing, since the process ends then. */
  @Override
  public void shutdown() {}

  private void apply(DataInputStream change) throws IOException {
    first = change.readLong();
    long last = change.readLong();
    entries.headMap(first, false).clear();
    entries.tailMap(last, false).clear();
    for (int left = change.readInt(); left > 0; left--) {
      long index = change.readLong();
      byte[] entry = new byte[change.readInt()];
      change.readFully(entry);
      entries.put(index, entry);
    }
  }

  private boolean change(long firstKept, long lastKept, List<LogEntry> added) {
    try {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      DataOutputStream out = new DataOutputStream(bytes);
      out.writeLong(firstKept);
      out.writeLong(lastKept);
      out.writeInt(added.size());
      for (LogEntry each : added) {
        byte[] entry = encoder.encode(each);
        out.writeLong(each.getId().getIndex());
        out.writeInt(entry.length);
        out.write(entry);
      }
      file.append(bytes.toByteArray());
      if (sync) {
        file.sync();
      }
      apply(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())));
      return true;
    } catch (IOException e) {
      return failed(e);
    }
  }

  @Override
  public synchronized long getFirstLogIndex() {
    return first;
  }

  /** Returns the index of the last entry. Without entries it is 0, as in the library's storage. */
  @Override
  public synchronized long getLastLogIndex() {
    return entries.isEmpty() ? 0 : entries.lastKey();
  }

  @Override
  public synchronized LogEntry getEntry(long index) {
    byte[] entry = entries.get(index);
    return entry == null ? null : decoder.decode(entry);
  }

  @Override
  @Deprecated
  public long getTerm(long index) {
    LogEntry entry = getEntry(index);
    return entry == null ? 0 : entry.getId().getTerm();
  }

  @Override
  public boolean appendEntry(LogEntry entry) {
    return appendEntries(List.of(entry)) == 1;
  }

  @Override
  public synchronized int appendEntries(List<LogEntry> added) {
    return change(first, Long.MAX_VALUE, added) ? added.size() : 0;
  }

  @Override
  public synchronized boolean truncatePrefix(long firstKept) {
    return change(firstKept, Long.MAX_VALUE, List.of());
  }

  @Override
  public synchronized boolean truncateSuffix(long lastKept) {
    return change(first, lastKept, List.of());
  }

  /** Leaves one entry at the next index, as the library's own storage does. */
  @Override
  public synchronized boolean reset(long next) {
    LogEntry entry = getEntry(next);
    if (entry == null) {
      entry = new LogEntry(EntryType.ENTRY_TYPE_NO_OP);
      entry.setId(new LogId(next, 0));
    }
    return change(next, next - 1, List.of(entry));
  }
}
