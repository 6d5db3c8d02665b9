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
 * The file behind a descriptor that a program writes to. Linux is asked only at the first write.
 *
 * @param descriptor tells whether the number of the descriptor has gone to another file
 * @param key tells it apart from the files that exist with it
 * @param identity tells it apart from all files
 */
record WrittenFile(WeakReference<FileDescriptor> descriptor, Object key, Object identity) {
  private static final Map<Integer, WrittenFile> BY_NUMBER = new HashMap<>();

  /** Call it in a simulated thread. */
  static WrittenFile of(FileDescriptor descriptor) throws IOException {
    OpenFile open = OpenFile.of(descriptor);
    WrittenFile file = BY_NUMBER.get(open.number());
    if (file == null || !file.descriptor.refersTo(descriptor)) {
      PosixFileAttributes attributes = Files.readAttributes(open.link(), PosixFileAttributes.class);
      file =
          new WrittenFile(
              new WeakReference<>(descriptor),
              attributes.fileKey(),
              FileRecord.identity(attributes));
      BY_NUMBER.put(open.number(), file);
      HostDisk disk = Running.process().disk();
      if (disk.canLosePower()) {
        disk.changes().beginsToWrite(open.name());
      }
    }
    return file;
  }
}
