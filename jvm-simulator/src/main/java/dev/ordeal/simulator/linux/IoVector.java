package dev.ordeal.simulator.linux;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The buffers of a read or write, in the memory of a task. */
final class IoVector {
  private static final int MOST_PARTS = 1024;
  private static final int IOVEC_BYTES = 16;

  /** Linux moves no more in one call. */
  private static final int MOST_BYTES = 0x7fff_f000;

  record Part(long address, long length) {}

  /** Where the buffers are. */
  interface Memory {
    byte[] read(long address, int length);

    void write(long address, byte[] data);
  }

  private record Own(ByteBuffer bytes) implements Memory {
    @Override
    public byte[] read(long address, int length) {
      byte[] part = new byte[length];
      bytes.get((int) address, part);
      return part;
    }

    @Override
    public void write(long address, byte[] data) {
      bytes.put((int) address, data);
    }
  }

  private final Memory memory;
  private final List<Part> parts;
  private final int length;

  private IoVector(Memory memory, List<Part> parts) {
    this.memory = memory;
    this.parts = parts;
    long total = 0;
    for (Part part : parts) {
      if (part.length < 0) {
        throw Errno.EINVAL.error();
      }
      total += Math.min(part.length, MOST_BYTES);
    }
    length = (int) Math.min(total, MOST_BYTES);
  }

  /** Returns the buffer in the second and third argument, as of {@code read}. */
  static IoVector single(Call call) {
    return new IoVector(call.memory(), List.of(new Part(call.arg(1), call.arg(2))));
  }

  /** Returns the buffers in the second and third argument, as of {@code readv}. */
  static IoVector several(Call call) {
    return at(call.memory(), call.arg(1), call.intArg(2));
  }

  /** Returns the buffers of an array of {@code struct iovec}. */
  static IoVector at(TaskMemory memory, long address, long count) {
    if (count < 0 || count > MOST_PARTS) {
      throw Errno.EINVAL.error();
    }
    ByteBuffer array = memory.struct(address, (int) count * IOVEC_BYTES);
    List<Part> parts = new ArrayList<>();
    while (array.hasRemaining()) {
      parts.add(new Part(array.getLong(), array.getLong()));
    }
    return new IoVector(memory, parts);
  }

  /** Returns a buffer of the simulator's own. */
  static IoVector of(byte[] data) {
    return of(data, 0);
  }

  static IoVector of(byte[] data, int from) {
    return new IoVector(
        new Own(ByteBuffer.wrap(data)), List.of(new Part(from, data.length - from)));
  }

  /** Returns whether the real kernel finds the buffers, by the arguments of the call. */
  boolean isOfCall() {
    return memory instanceof TaskMemory;
  }

  int length() {
    return length;
  }

  /** Returns whether the address and length of each buffer are multiples of a size. */
  boolean isAligned(int bytes) {
    return parts.stream()
        .allMatch(
            part -> part.length == 0 || (part.address % bytes == 0 && part.length % bytes == 0));
  }

  /** Returns the rest of the buffer in which an offset lies. */
  Part partAt(long offset) {
    long skip = offset;
    int index = 0;
    while (skip >= parts.get(index).length) {
      skip -= parts.get(index++).length;
    }
    return new Part(parts.get(index).address + skip, parts.get(index).length - skip);
  }

  /** Returns all that the buffers hold. */
  byte[] gather() {
    return gather(0, length);
  }

  /** Returns at most so many bytes, from an offset on. */
  byte[] gather(int from, int most) {
    ByteBuffer all = ByteBuffer.allocate(Math.min(most, length - from));
    long skip = from;
    for (Part part : parts) {
      if (skip < part.length) {
        all.put(
            memory.read(part.address + skip, (int) Math.min(part.length - skip, all.remaining())));
      }
      skip = Math.max(0, skip - part.length);
    }
    return all.array();
  }

  /** Puts data into the buffers; returns how much has fitted. */
  int scatter(byte[] data) {
    int done = 0;
    for (Part part : parts) {
      int count = (int) Math.min(part.length, data.length - done);
      memory.write(
          part.address, count == data.length ? data : Arrays.copyOfRange(data, done, done + count));
      done += count;
    }
    return done;
  }
}
