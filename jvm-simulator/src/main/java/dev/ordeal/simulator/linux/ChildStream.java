package dev.ordeal.simulator.linux;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** A pipe between a Java program and its child. It never gets full. */
final class ChildStream extends Pollable {
  private final Deque<Byte> bytes = new ArrayDeque<>();
  private final List<Thread> readers = new ArrayList<>();
  private boolean ended;

  ChildStream(Kernel kernel) {
    super(kernel);
  }

  @Override
  int fileType() {
    return S_IFIFO;
  }

  @Override
  int available() {
    return bytes.size();
  }

  @Override
  int readiness(Task asking) {
    return POLLOUT | (bytes.isEmpty() ? 0 : POLLIN) | (ended ? POLLHUP : 0);
  }

  @Override
  long read(Call call, IoVector into) {
    await(call.task(), POLLIN);
    return into.scatter(take(into.length()));
  }

  @Override
  long write(Call call, IoVector from) {
    put(from.gather());
    return from.length();
  }

  @Override
  void closed() {
    ended = true;
    wake();
  }

  private byte[] take(int most) {
    byte[] taken = new byte[Math.min(most, bytes.size())];
    for (int i = 0; i < taken.length; i++) {
      taken[i] = bytes.remove();
    }
    return taken;
  }

  private void put(byte[] data) {
    for (byte each : data) {
      bytes.add(each);
    }
    wake();
  }

  private void wake() {
    changed();
    if (!kernel.isEnded()) {
      readers.forEach(LockSupport::unpark);
    }
    readers.clear();
  }

  /** Returns the end at which the Java program reads. */
  InputStream input() {
    return new InputStream() {
      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
      }

      @Override
      public int read(byte[] into, int from, int length) throws IOException {
        while (bytes.isEmpty() && length > 0) {
          if (ended) {
            return -1;
          }
          if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException();
          }
          readers.add(Thread.currentThread());
          LockSupport.park();
        }
        byte[] taken = take(length);
        System.arraycopy(taken, 0, into, from, taken.length);
        return taken.length;
      }
    };
  }

  /** Returns the end at which the Java program writes. */
  OutputStream output() {
    return new OutputStream() {
      @Override
      public void write(int one) throws IOException {
        write(new byte[] {(byte) one});
      }

      @Override
      public void write(byte[] data, int from, int length) throws IOException {
        if (ended) {
          throw new IOException("Broken pipe");
        }
        put(Arrays.copyOfRange(data, from, from + length));
      }

      @Override
      public void close() {
        closed();
      }
    };
  }
}
