package dev.ordeal.benchmarks.mutants;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.objectweb.asm.Opcodes;

/**
 * Counts for each edit of a mutant how often it runs, and how often it decides otherwise than the
 * published code. The edited classes call it.
 *
 * <p>It is a Java agent on the boot class path, and maps its file before the simulator starts. So a
 * count is only a write to memory, which neither the simulation nor the search can see.
 */
public final class LineCounter {
  static final int MOST_EDITS = 8;

  /** Each edit has two longs: its runs, and those that differed. */
  static final int BYTES = MOST_EDITS * 2 * Long.BYTES;

  private static ByteBuffer counts = ByteBuffer.allocate(BYTES);

  private LineCounter() {}

  /** Adds all later counts to a file. */
  public static void premain(String file) throws IOException {
    try (FileChannel channel =
        FileChannel.open(Path.of(file), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      counts = channel.map(FileChannel.MapMode.READ_WRITE, 0, BYTES);
    }
  }

  /** Counts one run. The simulator runs one thread at a time, so this needs no lock. */
  public static void count(boolean differs, int edit) {
    int at = edit * 2 * Long.BYTES;
    counts.putLong(at, counts.getLong(at) + 1);
    counts.putLong(at + Long.BYTES, counts.getLong(at + Long.BYTES) + (differs ? 1 : 0));
  }

  /** Returns the mutant's decision in place of the published one. */
  public static boolean decide(boolean published, boolean mutated, int edit) {
    count(published != mutated, edit);
    return mutated;
  }

  /** Returns an odd number as it is, and an even one less one. */
  public static int makeOdd(int number, int edit) {
    boolean isEven = number % 2 == 0;
    count(isEven, edit);
    return isEven ? number - 1 : number;
  }

  /** Returns 0 for the same object, so that a comparison of objects becomes one with 0. */
  @SuppressWarnings("ReferenceEquality")
  public static int compare(Object one, Object other) {
    return one == other ? 0 : 1;
  }

  /** Returns whether an instruction that compares a value with 0 would jump. */
  public static boolean jumps(int value, int opcode) {
    return switch (opcode) {
      case Opcodes.IFEQ -> value == 0;
      case Opcodes.IFNE -> value != 0;
      case Opcodes.IFLT -> value < 0;
      case Opcodes.IFGE -> value >= 0;
      case Opcodes.IFGT -> value > 0;
      default -> value <= 0;
    };
  }
}
