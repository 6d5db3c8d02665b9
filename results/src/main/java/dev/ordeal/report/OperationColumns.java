package dev.ordeal.report;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/**
 * The times of the clients' operations, in order of invocation, in 24 bytes each. Times are
 * nanoseconds since the trial began.
 *
 * <p>Only the first million operations are in the heap. The others are in temporary files, which
 * are deleted at once and exist until the garbage collector unmaps them.
 */
public final class OperationColumns {
  /** The completion time of an operation that never completed. */
  public static final long NEVER = Long.MAX_VALUE;

  private static final List<CompletionKind> KINDS = List.of(CompletionKind.values());
  private static final int PIECE_BITS = 13;
  private static final int PIECE = 1 << PIECE_BITS;
  private static final int PIECES_IN_HEAP = 128;

  /** The bytes of an operation, and where each number begins. */
  private static final int BYTES = 24;

  private static final int COMPLETED = 8;
  private static final int KIND = 16;
  private static final int NODE = 18;

  /** The nth operation also has the index of the nth one to complete. */
  private static final int COMPLETED_AS = 20;

  private final List<ByteBuffer> pieces = new ArrayList<>();
  private final Map<String, Integer> nodes = new HashMap<>();
  private int size;
  private int completions;

  /**
   * Adds an invocation, which must not be earlier than the previous one, and returns its index.
   *
   * @param node the node that was asked; null if the history does not say
   */
  int begin(long nanos, String node) {
    if (size == pieces.size() * PIECE) {
      pieces.add(pieces.size() < PIECES_IN_HEAP ? ByteBuffer.allocate(PIECE * BYTES) : onDisk());
    }
    int number = nodes.computeIfAbsent(node, any -> nodes.size());
    piece(size).putLong(at(size), nanos).putChar(at(size) + NODE, (char) number);
    complete(size, NEVER, CompletionKind.INFO);
    return size++;
  }

  /** Records the completion of the operation with this index. */
  void end(int index, long nanos, CompletionKind how) {
    complete(index, nanos, how);
    piece(completions).putInt(at(completions) + COMPLETED_AS, index);
    completions++;
  }

  private void complete(int index, long nanos, CompletionKind how) {
    piece(index)
        .putLong(at(index) + COMPLETED, nanos)
        .put(at(index) + KIND, (byte) KINDS.indexOf(how));
  }

  private ByteBuffer piece(int index) {
    return pieces.get(index >>> PIECE_BITS);
  }

  private static int at(int index) {
    return (index & (PIECE - 1)) * BYTES;
  }

  /** Writes the whole file first, as a full disk would otherwise be noticed too late. */
  private static ByteBuffer onDisk() {
    try {
      Path file = Files.createTempFile("ordeal-operations", null);
      try (FileChannel channel =
          FileChannel.open(
              file,
              StandardOpenOption.READ,
              StandardOpenOption.WRITE,
              StandardOpenOption.DELETE_ON_CLOSE)) {
        ByteBuffer zeros = ByteBuffer.allocate(PIECE * BYTES);
        while (zeros.hasRemaining()) {
          channel.write(zeros);
        }
        return channel.map(FileChannel.MapMode.READ_WRITE, 0, PIECE * BYTES);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write a temporary file: " + e.getMessage(), e);
    }
  }

  /** Returns the number of operations. */
  public int size() {
    return size;
  }

  /** Returns the number of completed operations. */
  public int completions() {
    return completions;
  }

  /** Returns the index of the nth operation to complete, counted from 0. */
  public int completedAs(int nth) {
    return piece(nth).getInt(at(nth) + COMPLETED_AS);
  }

  /** Returns when an operation was invoked. */
  public long invoked(int index) {
    return piece(index).getLong(at(index));
  }

  /** Returns when an operation completed, or {@link #NEVER}. */
  public long completed(int index) {
    return piece(index).getLong(at(index) + COMPLETED);
  }

  /** Returns how an operation completed. */
  public CompletionKind kind(int index) {
    return KINDS.get(piece(index).get(at(index) + KIND));
  }

  /** Returns a number for the node that an operation asked. */
  int node(int index) {
    return piece(index).getChar(at(index) + NODE);
  }

  /** Returns the index of the first operation invoked at this time or later, or the size. */
  int firstInvokedFrom(long nanos) {
    return first(size, index -> invoked(index) >= nanos);
  }

  /** Returns which operation was the first to complete at this time or later, counted from 0. */
  int firstCompletedFrom(long nanos) {
    return first(completions, nth -> completed(completedAs(nth)) >= nanos);
  }

  /** Returns the first number that meets the condition. All later numbers must meet it too. */
  private static int first(int end, IntPredicate isFrom) {
    int low = 0;
    int high = end;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (isFrom.test(middle)) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }
}
