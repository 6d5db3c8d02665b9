package dev.ordeal.simulator.linux;

import static dev.ordeal.simulator.linux.OpenFile.O_APPEND;

import dev.ordeal.simulator.linux.ptrace.Struct;
import dev.ordeal.simulator.linux.ptrace.Sys;
import java.io.IOException;

/**
 * Calls that copy from a file. The data passes through the simulation, so that the disk and the
 * network see ordinary writes.
 */
@SuppressWarnings("ReferenceEquality")
final class CopyCalls {
  private CopyCalls() {}

  /** A source or destination. With a null {@code offsetAddress}, the file's position is used. */
  private record Side(RegularFile file, int descriptor, long offsetAddress) {
    long offset(Call call) {
      long offset =
          offsetAddress == 0
              ? file.position(call, descriptor)
              : call.memory().readLong(offsetAddress);
      if (offset < 0) {
        throw Errno.EINVAL.error();
      }
      return offset;
    }

    void moveTo(Call call, long offset) {
      if (offsetAddress == 0) {
        file.seek(call, descriptor, offset, OpenFile.SEEK_SET);
      } else {
        call.memory().write(offsetAddress, Struct.longs(offset));
      }
    }
  }

  /** Writes a chunk to the descriptor in the call's first argument; returns the bytes written. */
  private interface Sink {
    long write(IoVector part, long done) throws IOException;
  }

  static void register(CallTable table) {
    table.simulate(Sys.SENDFILE, CopyCalls::sendFile);
    table.simulate(Sys.COPY_FILE_RANGE, CopyCalls::copyRange);
    table.fail(Errno.EINVAL, Sys.SPLICE); // Go copies by itself only after this error.
  }

  private static long sendFile(Call call) throws IOException {
    Description to = call.description(0);
    Side from = side(call, 1);
    long start = from.offset(call);
    if (call.arg(3) < 0 || (to instanceof OpenFile file && file.has(O_APPEND))) {
      throw Errno.EINVAL.error();
    }
    return copy(call, from, start, call.arg(3), (part, done) -> to.write(call, part));
  }

  private static long copyRange(Call call) throws IOException {
    Side from = side(call, 0);
    Side to = side(call, 2);
    if (!from.file.reads() || !to.file.writes() || to.file.has(O_APPEND)) {
      throw Errno.EBADF.error();
    }
    long start = from.offset(call);
    long goal = to.offset(call);
    long wanted = call.arg(4) < 0 ? Long.MAX_VALUE : call.arg(4);
    // A copy within one file stops at the old end of the file, and its ranges may not overlap.
    boolean isSame = from.file.inode == to.file.inode;
    long most = isSame ? Math.min(wanted, from.file.inode.size - start) : wanted;
    if ((isSame && Math.abs(goal - start) < most) || call.intArg(5) != 0) {
      throw Errno.EINVAL.error();
    }
    call.setArg(0, to.descriptor);
    long count =
        copy(call, from, start, most, (part, done) -> to.file.writeAt(call, part, goal + done));
    to.moveTo(call, goal + count);
    return count;
  }

  private static Side side(Call call, int argument) {
    return new Side(
        call.description(argument, RegularFile.class, Errno.EINVAL),
        call.intArg(argument),
        call.arg(argument + 1));
  }

  private static long copy(Call call, Side from, long start, long most, Sink sink)
      throws IOException {
    Description to = call.description(0);
    long done = 0;
    try {
      // A write can block, and another thread may close and reuse either descriptor meanwhile.
      while (done < most
          && call.description(0) == to
          && call.descriptors().get(from.descriptor) == from.file) {
        byte[] part = RegularFile.copy(call, from.descriptor, start + done, most - done);
        long count = part.length == 0 ? 0 : Errno.check(sink.write(IoVector.of(part), done));
        done += count;
        if (count == 0 || count < part.length) {
          break;
        }
      }
    } catch (ErrnoException e) {
      if (done == 0) {
        throw e;
      }
    }
    from.moveTo(call, start + done);
    return done;
  }
}
