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
record FileOfJvm(int number) {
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

  static FileOfJvm of(FileDescriptor descriptor) {
    return new FileOfJvm((int) Field.NUMBER.get(descriptor));
  }

  /** Returns where the next write to a descriptor goes. */
  static long position(FileDescriptor descriptor) throws IOException {
    return seek(descriptor, -1);
  }

  /** Sets where the next write to a descriptor goes. */
  static long seek(FileDescriptor descriptor, long position) throws IOException {
    try {
      return (long) Field.SEEK.invokeExact(descriptor, position);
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

  /** Returns the flags with which it was opened. */
  int flags() throws IOException {
    try (InputStream in = new FileInputStream("/proc/self/fdinfo/" + number)) {
      // They are on the second line, after the position.
      String text = new String(in.readNBytes(64), StandardCharsets.US_ASCII);
      int from = text.indexOf("flags:") + "flags:".length();
      return Integer.parseInt(text.substring(from, text.indexOf('\n', from)).strip(), 8);
    }
  }
}
