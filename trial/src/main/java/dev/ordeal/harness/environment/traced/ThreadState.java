package dev.ordeal.harness.environment.traced;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/**
 * Tells whether a thread sleeps. It keeps the kernel's files about the thread open, since that is
 * asked many times for each message.
 */
final class ThreadState implements Closeable {
  /** Enough for the id, the name in parentheses and the letter of the state; see proc(5). */
  private static final int BYTES = 64;

  private final int thread;
  private final ByteBuffer beginning = ByteBuffer.allocateDirect(BYTES);
  private FileChannel stat;
  private FileChannel call;

  ThreadState(int thread) {
    this.thread = thread;
  }

  /** Returns whether the thread sleeps until something wakes it; false if it is gone. */
  boolean isAsleep() {
    try {
      if (stat == null) {
        // The files of the process would add up all its threads each time.
        stat = open("stat");
        call = open("syscall");
      }
      return isMarkedAsleep() && isSwitchedOut();
    } catch (IOException e) {
      return false;
    }
  }

  private FileChannel open(String name) throws IOException {
    return FileChannel.open(Path.of("/proc/%d/task/%1$d/%s".formatted(thread, name)));
  }

  private boolean isMarkedAsleep() throws IOException {
    int last = stat.read(beginning.clear(), 0) - 1;
    while (last > 0 && beginning.get(last) != ')') {
      last--;
    }
    return last > 0 && beginning.get(last + 2) == 'S';
  }

  /**
   * Returns whether the thread has left its processor. The kernel marks a thread as asleep, and
   * then checks once more whether the thread still has to wait. If, for example, a child process
   * has just ended, the thread goes on without sleeping. This file says "running" until the thread
   * really sleeps.
   */
  private boolean isSwitchedOut() throws IOException {
    return call.read(beginning.clear(), 0) > 0 && beginning.get(0) != 'r';
  }

  @Override
  public void close() {
    try {
      if (stat != null) {
        stat.close();
      }
      if (call != null) {
        call.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot close the state of a thread", e);
    }
  }
}
