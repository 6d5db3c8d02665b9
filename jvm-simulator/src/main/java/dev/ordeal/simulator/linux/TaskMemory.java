package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.linux.ptrace.Tracee;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;

/** The memory of a task. A bad address fails the system call with EFAULT. */
final class TaskMemory implements IoVector.Memory {
  private static final int PATH_MAX = 4096;

  /** Divides the size of a page, so that no read reaches into a page behind a text. */
  private static final int TEXT_STEP = 256;

  private final Task task;

  TaskMemory(Task task) {
    this.task = task;
  }

  @Override
  public byte[] read(long address, int length) {
    if (length < 0) {
      throw Errno.EINVAL.error();
    }
    byte[] data = new byte[length];
    Tracee tracee = task.tracee();
    if (!tracee.ptrace().readMemory(tracee.id(), address, data)) {
      throw Errno.EFAULT.error();
    }
    return data;
  }

  /** Returns a copy of a structure. */
  ByteBuffer struct(long address, int length) {
    return Struct.wrap(read(address, length));
  }

  int readInt(long address) {
    return struct(address, Integer.BYTES).getInt();
  }

  long readLong(long address) {
    return struct(address, Long.BYTES).getLong();
  }

  /** Reads a path or another text that ends with a zero. */
  String readText(long address) {
    byte[] text = readUntilZero(address, PATH_MAX);
    if (text.length == PATH_MAX) {
      throw Errno.ENAMETOOLONG.error();
    }
    return Struct.decode(text);
  }

  /** The same, but at most so many bytes. */
  String readText(long address, int most) {
    return Struct.decode(readUntilZero(address, most));
  }

  private byte[] readUntilZero(long address, int most) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    while (text.size() < most) {
      long at = address + text.size();
      byte[] part =
          read(at, Math.min(most - text.size(), TEXT_STEP - Math.floorMod(at, TEXT_STEP)));
      int length = 0;
      while (length < part.length && part[length] != 0) {
        length++;
      }
      text.write(part, 0, length);
      if (length < part.length) {
        break;
      }
    }
    return text.toByteArray();
  }

  @Override
  public void write(long address, byte[] data) {
    Tracee tracee = task.tracee();
    if (!tracee.ptrace().writeMemory(tracee.id(), address, data)) {
      throw Errno.EFAULT.error();
    }
  }

  /** Writes a result that the program may decline with a null pointer. */
  void writeIfWanted(long address, byte[] data) {
    if (address != 0) {
      write(address, data);
    }
  }

  void writeInt(long address, int value) {
    write(address, Struct.ints(value));
  }
}
