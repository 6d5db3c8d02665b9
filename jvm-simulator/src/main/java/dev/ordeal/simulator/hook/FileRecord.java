package dev.ordeal.simulator.hook;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.List;
import java.util.stream.Stream;

/** Accesses private fields of {@code UnixFileAttributes}, the JDK's copy of a file's metadata. */
final class FileRecord {
  private static final long NANOS = 1_000_000_000L;

  private static final VarHandle BIRTH_SECONDS = field("st_birthtime_sec");
  private static final VarHandle BIRTH_NANOS = field("st_birthtime_nsec");
  private static final List<VarHandle> SECONDS = fields("sec");
  private static final List<VarHandle> NANOS_OF_SECOND = fields("nsec");

  /**
   * Tells a file apart from all others. The key alone would not do: it goes to a new file when the
   * old one is deleted.
   */
  private record Identity(Object key, long birthSeconds, long birthNanos) {}

  private FileRecord() {}

  private static List<VarHandle> fields(String unit) {
    return Stream.of("st_mtime_", "st_atime_", "st_ctime_")
        .map(time -> field(time + unit))
        .toList();
  }

  private static VarHandle field(String name) {
    try {
      Class<?> type = Class.forName("sun.nio.fs.UnixFileAttributes");
      return MethodHandles.privateLookupIn(type, MethodHandles.lookup())
          .findVarHandle(type, name, long.class);
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  static Object identity(PosixFileAttributes attributes) {
    return new Identity(
        attributes.fileKey(),
        (long) BIRTH_SECONDS.get(attributes),
        (long) BIRTH_NANOS.get(attributes));
  }

  static Object identity(Path file, LinkOption... options) throws IOException {
    return identity(Files.readAttributes(file, PosixFileAttributes.class, options));
  }

  /** Sets all time stamps but that of the file's birth, which its identity needs. */
  static void setTimes(PosixFileAttributes attributes, long nanosSince1970) {
    SECONDS.forEach(field -> field.set(attributes, Math.floorDiv(nanosSince1970, NANOS)));
    NANOS_OF_SECOND.forEach(field -> field.set(attributes, Math.floorMod(nanosSince1970, NANOS)));
  }
}
