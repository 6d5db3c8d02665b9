package dev.ordeal.simulator.hook;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A file that this JVM has open, as Linux describes it.
 *
 * @param number its file descriptor
 */
record OpenFile(int number) {
  /** The flag of Linux for files whose writes are forced at once. */
  private static final int O_DSYNC = 0x1000;

  /** Reaches private parts of the JDK; looked up on first use, since few programs need it. */
  private static final class Field {
    private static final VarHandle NUMBER;
    private static final MethodHandle SEEK;

    static {
      try {
        NUMBER =
            MethodHandles.privateLookupIn(FileDescriptor.class, MethodHandles.lookup())
                .findVarHandle(FileDescriptor.class, "fd", int.class);
        Class<?> calls = Class.forName("sun.nio.ch.UnixFileDispatcherImpl");
        SEEK =
            MethodHandles.privateLookupIn(calls, MethodHandles.lookup())
                .findStatic(
                    calls,
                    "seek0",
                    MethodType.methodType(long.class, FileDescriptor.class, long.class));
      } catch (ReflectiveOperationException e) {
        throw new ExceptionInInitializerError(e);
      }
    }
  }

  static OpenFile of(FileDescriptor descriptor) {
    return new OpenFile((int) Field.NUMBER.get(descriptor));
  }

  /** Returns where the next write to a descriptor goes. */
  static long position(FileDescriptor descriptor) throws IOException {
    try {
      return (long) Field.SEEK.invokeExact(descriptor, -1L);
    } catch (IOException | RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns a link that leads to the file, even if it was renamed or deleted. */
  Path link() {
    return Path.of("/proc/self/fd/" + number);
  }

  /** Returns its present name. */
  Path name() throws IOException {
    return Files.readSymbolicLink(link());
  }

  /** Returns whether all writes are forced at once. */
  boolean isWrittenThrough() throws IOException {
    try (InputStream in = new FileInputStream("/proc/self/fdinfo/" + number)) {
      return new String(in.readAllBytes(), StandardCharsets.US_ASCII)
          .lines()
          .filter(line -> line.startsWith("flags:"))
          .anyMatch(line -> (Long.parseLong(line.substring(6).strip(), 8) & O_DSYNC) != 0);
    }
  }
}
