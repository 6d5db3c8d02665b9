package dev.ordeal.simulator.linux;

import java.util.ArrayList;
import java.util.List;

/** A pipe(7) or a fifo(7), with its open ends. */
final class Pipe {
  /** A write of up to so many bytes is never split. */
  private static final int PIPE_BUF = 4096;

  private static final int USUAL_CAPACITY = 1 << 16;
  private static final int F_SETPIPE_SZ = 1031;
  private static final int F_GETPIPE_SZ = 1032;

  private final Kernel kernel;
  private final Inode inode;
  private final List<End> readers = new ArrayList<>();
  private final List<End> writers = new ArrayList<>();
  private ByteQueue queue = new ByteQueue();
  private int capacity = USUAL_CAPACITY;
  private int readersEver;
  private int writersEver;

  /** Creates one without a name. */
  Pipe(Kernel kernel) {
    this(kernel, Inode.withoutFile(Description.S_IFIFO, kernel.nextInodeNumber()));
    inode.stamps = Stamps.all(kernel.clocks().wall());
  }

  Pipe(Kernel kernel, Inode inode) {
    this.kernel = kernel;
    this.inode = inode;
  }

  /** Adds an end with O_RDONLY, O_WRONLY or O_RDWR. */
  Pollable end(int accessMode) {
    End end = new End(accessMode);
    if (end.reads()) {
      readers.add(end);
      readersEver++;
    }
    if (end.writes()) {
      writers.add(end);
      writersEver++;
    }
    return end;
  }

  /** Answers open(2) of a FIFO, which waits for the other side. */
  int open(Call call, int flags) {
    int mode = flags & OpenFile.O_ACCMODE;
    boolean waits = (flags & Description.O_NONBLOCK) == 0;
    if (mode == Description.O_WRONLY && readers.isEmpty() && !waits) {
      throw Errno.ENXIO.error();
    }
    Pollable end = end(mode);
    kernel.wakeReady();
    end.retain();
    try {
      int readersBefore = readersEver;
      int writersBefore = writersEver;
      if (waits && (readers.isEmpty() || writers.isEmpty())) {
        call.task()
            .await(() ->
                mode == Description.O_WRONLY
                    ? readersEver > readersBefore
                    : writersEver > writersBefore);
      }
      return end.open(call, flags);
    } finally {
      end.release();
    }
  }

  /** Sends SIGPIPE to a writer without a reader, and returns the error of its call. */
  static ErrnoException broken(Call call) {
    call.task().signals().send(new Signal(Signal.SIGPIPE, Signal.SI_USER, call.process().id(), 0));
    return Errno.EPIPE.error();
  }

  private int room() {
    return capacity - queue.size();
  }

  private final class End extends Pollable {
    private final int mode;

    /** A reader sees a hang-up only after a writer of its own time. */
    private final int earlierWriters = writersEver - writers.size();

    End(int mode) {
      super(Pipe.this.kernel);
      this.mode = mode;
    }

    boolean reads() {
      return mode != O_WRONLY;
    }

    boolean writes() {
      return mode != O_RDONLY;
    }

    @Override
    Inode attributes() {
      return inode;
    }

    @Override
    int accessMode() {
      return mode;
    }

    @Override
    int available() {
      return queue.size();
    }

    @Override
    int readiness(Task asking) {
      int input =
          (queue.isEmpty() ? 0 : POLLIN)
              | (writers.isEmpty() && writersEver > earlierWriters ? POLLHUP : 0);
      int output = (room() < PIPE_BUF ? 0 : POLLOUT) | (readers.isEmpty() ? POLLERR : 0);
      return (reads() ? input : 0) | (writes() ? output : 0);
    }

    @Override
    long control(Call call) {
      if (call.intArg(1) == F_SETPIPE_SZ) {
        capacity = Math.max(PIPE_BUF, call.intArg(2));
        writers.forEach(End::changed);
        return capacity;
      }
      return call.intArg(1) == F_GETPIPE_SZ ? capacity : super.control(call);
    }

    @Override
    long read(Call call, IoVector into) {
      if (!reads()) {
        throw Errno.EBADF.error();
      }
      if (into.length() > 0) {
        await(call.task(), () -> !queue.isEmpty() || writers.isEmpty());
      }
      boolean wasFull = room() < PIPE_BUF;
      byte[] data = queue.read(into.length(), false);
      Progress.noteInput(kernel, data.length);
      if (wasFull) {
        writers.forEach(End::changed);
      }
      return into.scatter(data);
    }

    @Override
    long write(Call call, IoVector from) {
      if (!writes()) {
        throw Errno.EBADF.error();
      }
      int least = from.length() <= PIPE_BUF ? from.length() : 1;
      int done = 0;
      try {
        while (done < from.length()) {
          await(call.task(), () -> room() >= least || readers.isEmpty());
          if (readers.isEmpty()) {
            throw broken(call);
          }
          byte[] part = from.gather(done, room());
          queue.add(part);
          done += part.length;
          inode.stamps = inode.stamps.modifiedAt(kernel.clocks().wall());
          readers.forEach(End::changed);
        }
        return done;
      } catch (ErrnoException e) {
        return done > 0 ? done : e.result();
      }
    }

    @Override
    void closed() {
      readers.remove(this);
      writers.remove(this);
      if (readers.isEmpty() && writers.isEmpty()) {
        queue = new ByteQueue();
      }
      readers.forEach(End::changed);
      writers.forEach(End::changed);
    }
  }
}
