package dev.ordeal.target.raft;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.zip.CRC32;

/**
 * A file to which a node appends records, each after its length and checksum. It only grows, which
 * is enough for a trial. Runs in the processes of nodes, so it uses nothing but the JDK.
 */
public final class RecordFile {
  private static final int MOST_BYTES = 1 << 26;

  /** The length and the checksum before each record. */
  private static final int HEADER_BYTES = Integer.BYTES + Long.BYTES;

  /**
   * Follows the last record while all are on disk. The next one overwrites it with another byte.
   */
  private static final int FORCED = 0x7f;

  private final RandomAccessFile file;

  /** Takes the records that are in the file. */
  public interface Reader {
    /** Reads one record. */
    void read(DataInputStream record) throws IOException;
  }

  /**
   * Opens the file, reads it and drops an incomplete record at its end; creates it if needed.
   *
   * @param path the file, in a directory that exists; a new one needs {@link #forceName}
   */
  public RecordFile(Path path, Reader reader) throws IOException {
    file = new RandomAccessFile(path.toFile(), "rw");
    for (byte[] record = next(); record != null; record = next()) {
      reader.read(new DataInputStream(new ByteArrayInputStream(record)));
    }
    long end = file.getFilePointer();
    boolean isForced = end == 0 || (file.length() == end + 1 && file.read() == FORCED);
    file.setLength(end);
    if (!isForced) {
      // The library assumes that these records are durable, but a kill may have come before fsync.
      sync();
    }
  }

  /** Waits until the name of a file that was created or renamed is on disk. */
  public static void forceName(Path file) throws IOException {
    try (FileChannel folder = FileChannel.open(file.toAbsolutePath().getParent())) {
      folder.force(true);
    }
  }

  /** Reads a record; returns null, at its beginning, if it is incomplete. */
  private byte[] next() throws IOException {
    long start = file.getFilePointer();
    if (file.length() - start >= HEADER_BYTES) {
      int length = file.readInt();
      long sum = file.readLong();
      if (length > 0 && length <= Math.min(MOST_BYTES, file.length() - file.getFilePointer())) {
        byte[] bytes = new byte[length];
        file.readFully(bytes);
        if (sum == sum(bytes)) {
          return bytes;
        }
      }
    }
    file.seek(start);
    return null;
  }

  private static long sum(byte[] bytes) {
    CRC32 sum = new CRC32();
    sum.update(bytes);
    return sum.getValue();
  }

  /** Appends a record, which is surely on disk only after {@link #sync}. */
  public void append(byte[] record) throws IOException {
    ByteBuffer framed = ByteBuffer.allocate(HEADER_BYTES + record.length);
    framed.putInt(record.length).putLong(sum(record)).put(record);
    long start = file.getFilePointer();
    try {
      file.write(framed.array());
    } catch (IOException e) {
      // Records behind a broken one would not be read again.
      file.seek(start);
      throw e;
    }
  }

  /** Waits until all records are on disk. */
  public void sync() throws IOException {
    file.getFD().sync();
    file.write(FORCED);
    file.seek(file.getFilePointer() - 1);
  }
}
