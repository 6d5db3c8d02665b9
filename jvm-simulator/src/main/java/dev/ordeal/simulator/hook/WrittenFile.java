package dev.ordeal.simulator.hook;

import dev.ordeal.simulator.process.HostDisk;
import java.io.FileDescriptor;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.HashMap;
import java.util.Map;

/**
 * The file behind a descriptor that a program writes, maps or forces. Linux is asked only once.
 *
 * @param descriptor tells whether the number of the descriptor has gone to another file
 * @param key tells it apart from the files that exist with it
 * @param identity tells it apart from all files
 * @param flags those with which it was opened
 */
record WrittenFile(
    WeakReference<FileDescriptor> descriptor, Object key, Object identity, int flags) {
  private static final int O_APPEND = 0x400;
  private static final int O_DSYNC = 0x1000;
  private static final int O_SYNC = 0x101000;

  private static final Map<Integer, WrittenFile> BY_NUMBER = new HashMap<>();

  /** Call it in a simulated thread. */
  static WrittenFile of(FileDescriptor descriptor) throws IOException {
    FileOfJvm open = FileOfJvm.of(descriptor);
    WrittenFile file = BY_NUMBER.get(open.number());
    if (file == null || !file.descriptor.refersTo(descriptor)) {
      PosixFileAttributes attributes = Files.readAttributes(open.link(), PosixFileAttributes.class);
      file =
          new WrittenFile(
              new WeakReference<>(descriptor),
              attributes.fileKey(),
              FileRecord.identity(attributes),
              open.flags());
      BY_NUMBER.put(open.number(), file);
      HostDisk disk = Running.process().disk();
      if (disk.canLosePower()) {
        disk.changes().beginsToWrite(file.key, open.name());
      }
    }
    return file;
  }

  boolean appends() {
    return (flags & O_APPEND) != 0;
  }

  /** Returns whether each write is forced. */
  boolean isWrittenThrough() {
    return (flags & O_DSYNC) != 0;
  }

  /** Returns whether each write is forced with the file's metadata. */
  boolean forcesMetadata() {
    return (flags & O_SYNC) == O_SYNC;
  }
}
