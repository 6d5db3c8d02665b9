package dev.ordeal.simulator.linux;

/** The two ends of a pipe(7). */
final class Pipe {
  /** A write of up to so many bytes is never split. */
  private static final int PIPE_BUF = 4096;

  private static final int USUAL_CAPACITY = 1 << 16;
  private static final int F_SETPIPE_SZ = 1031;
  private static final int F_GETPIPE_SZ = 1032;

  private final ByteQueue queue = new ByteQueue();
  private final End reader;
  private final End writer;
  private int capacity = USUAL_CAPACITY;

  Pipe(Kernel kernel) {
    reader = new ReadingEnd(kernel);
    writer = new WritingEnd(kernel);
  }

  Pollable reader() {
    return reader;
  }

  Pollable writer() {
    return writer;
  }

  /** Sends SIGPIPE to a writer without a reader, and returns the error of its call. */
  static ErrnoException broken(Call call) {
    call.task().signals().send(new Signal(Signal.SIGPIPE, Signal.SI_USER, call.process().id(), 0));
    return Errno.EPIPE.error();
  }

  private int room() {
    return capacity - queue.size();
  }

  private abstract class End extends Pollable {
    End(Kernel kernel) {
      super(kernel);
    }

    @Override
    int fileType() {
      return S_IFIFO;
    }

    @Override
    int available() {
      return queue.size();
    }

    @Override
    long control(Call call) {
      if (call.intArg(1) == F_SETPIPE_SZ) {
        capacity = Math.max(PIPE_BUF, call.intArg(2));
        writer.changed();
        return capacity;
      }
      return call.intArg(1) == F_GETPIPE_SZ ? capacity : super.control(call);
    }

    @Override
    void closed() {
      reader.changed();
      writer.changed();
    }
  }

  private final class ReadingEnd extends End {
    ReadingEnd(Kernel kernel) {
      super(kernel);
    }

    @Override
    int accessMode() {
      return O_RDONLY;
    }

    @Override
    int readiness(Task asking) {
      return (queue.isEmpty() ? 0 : POLLIN) | (writer.isOpen() ? 0 : POLLHUP);
    }

    @Override
    long read(Call call, IoVector into) {
      if (into.length() > 0) {
        await(call.task(), POLLIN);
      }
      boolean wasFull = room() < PIPE_BUF;
      byte[] data = queue.read(into.length(), false);
      if (wasFull) {
        writer.changed();
      }
      return into.scatter(data);
    }

    @Override
    long write(Call call, IoVector from) {
      throw Errno.EBADF.error();
    }
  }

  private final class WritingEnd extends End {
    WritingEnd(Kernel kernel) {
      super(kernel);
    }

    @Override
    int accessMode() {
      return O_WRONLY;
    }

    @Override
    int readiness(Task asking) {
      return (room() < PIPE_BUF ? 0 : POLLOUT) | (reader.isOpen() ? 0 : POLLERR);
    }

    @Override
    long read(Call call, IoVector into) {
      throw Errno.EBADF.error();
    }

    @Override
    long write(Call call, IoVector from) {
      int least = from.length() <= PIPE_BUF ? from.length() : 1;
      int done = 0;
      try {
        while (done < from.length()) {
          await(call.task(), () -> room() >= least || !reader.isOpen());
          if (!reader.isOpen()) {
            throw broken(call);
          }
          byte[] part = from.gather(done, room());
          queue.add(part);
          done += part.length;
          reader.changed();
        }
        return done;
      } catch (ErrnoException e) {
        return done > 0 ? done : e.result();
      }
    }
  }
}
