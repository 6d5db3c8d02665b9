package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Sys;
import dev.ordeal.simulator.process.JdkInternals;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The open files of a {@link JavaProcess}. The kernel opens each one, and makes every change. The
 * JDK gets a second descriptor for the same file, on which it reads, seeks and maps at full speed.
 *
 * <p>Methods take the JDK's numbers, and return negated error numbers as system calls do.
 */
public final class JavaFiles {
  public static final int WORKING_FOLDER = PathArgument.AT_FDCWD;

  private static final int STANDARD_STREAMS = 3;
  private static final int BAD_DESCRIPTOR = -1;
  private static final int READ_AND_WRITE = 3;
  private static final int MAP_SHARED = 1;
  private static final int MS_SYNC = 4;
  private static final List<String> PLAIN_DEVICES = List.of("/dev/null", "/dev/zero");
  private static final MethodHandle OPEN =
      JdkInternals.method(
          JdkInternals.type("sun.nio.fs.UnixNativeDispatcher"),
          "open",
          JdkInternals.type("sun.nio.fs.UnixPath"),
          int.class,
          int.class);

  /**
   * Where a path leads.
   *
   * @param seen absolute, and without links and dots
   * @param content the real file
   * @param isWritten whether it belongs to this trial, and not to an image or a bind mount
   */
  public record Found(String seen, Path content, boolean isWritten) {}

  private interface FolderFinder {
    Inode in(Call call) throws IOException;
  }

  private record Mapping(long inKernel, long length) {}

  private record Listing(int descriptor, Iterator<String> names) {}

  private final JavaProcess process;
  private final Map<Integer, Integer> inKernel = new TreeMap<>();
  private final NavigableMap<Long, Mapping> mappings = new TreeMap<>();

  /** By the address of their {@code DIR}. */
  private final Map<Long, Listing> listings = new HashMap<>();

  JavaFiles(JavaProcess process) {
    this.process = process;
  }

  int inKernel(int number) {
    return number < STANDARD_STREAMS ? number : inKernel.getOrDefault(number, BAD_DESCRIPTOR);
  }

  /** Follows a path; empty if it leads to no file that the process can reach. */
  public Optional<Found> find(String path) {
    List<Found> found = new ArrayList<>();
    FileSystem files = process.kernel().files();
    process
        .call(Sys.STAT)
        .run(call -> {
          call.mention(path);
          Location at = files.paths().target(call, PathArgument.of(path));
          found.add(
              new Found(
                  at.seen(),
                  files.content(at.existing()),
                  at.existing().content().area() != RealPath.Area.OUTSIDE));
          return 0;
        });
    return found.stream().findFirst();
  }

  /** Returns the names in a folder, with the dots; none if the path leads to no folder. */
  public List<String> names(String path) {
    return names(call -> process.kernel().files().find(call, path + "/"));
  }

  private List<String> names(FolderFinder folder) {
    List<String> names = new ArrayList<>();
    process
        .call(Sys.GETDENTS64)
        .run(call -> {
          names.addAll(process.kernel().files().names(call, folder.in(call)));
          return 0;
        });
    return names;
  }

  public long open(int folder, String path, int flags, int mode) {
    int opened =
        (int) process.call(Sys.OPENAT).file(folder).text(path).number(flags).number(mode).run();
    if (opened < 0) {
      return opened;
    }
    Description file = process.task().process().descriptors().get(opened);
    boolean isReal =
        file instanceof RegularFile
            || file instanceof OpenFolder
            || file instanceof LineSink
            || PLAIN_DEVICES.contains(file.attributes().name.text());
    int access = flags & OpenFile.O_ACCMODE;
    if ((!isReal && access != Description.O_WRONLY) || (flags & OpenFile.O_DIRECT) != 0) {
      throw process.refuse(
          (isReal ? "it uses direct I/O on " : "it reads the pipe or device ") + path);
    }
    if (access != Description.O_RDONLY && hasOutdatedReader(file.attributes())) {
      throw process.refuse("it changes the image's file " + path + " while it reads it");
    }
    Path real = isReal ? process.inProc("fd/" + opened) : Path.of("/dev/null");
    try {
      int number =
          (int)
              Unsimulated.get(
                  () -> JdkInternals.call(OPEN, real, access | Description.O_CLOEXEC, 0));
      inKernel.put(number, opened);
      return number;
    } catch (IllegalStateException e) {
      throw process.refuse("the simulator cannot open " + path + ": " + e.getCause().getMessage());
    }
  }

  private boolean hasOutdatedReader(Inode file) {
    return inKernel.values().stream()
        .map(process.task().process().descriptors()::get)
        .anyMatch(open ->
            open instanceof RegularFile reader && reader.inode == file && reader.isOutdated());
  }

  /** Hears that the JDK has made a copy of a descriptor. */
  public void duplicated(int number, int copy) {
    inKernel.put(copy, (int) process.call(Sys.DUP).file(number).run());
  }

  /** Hears that the JDK closes a descriptor. */
  public void closing(int number) {
    if (inKernel.containsKey(number)) {
      process.call(Sys.CLOSE).number(inKernel.remove(number)).run();
    }
  }

  void closeAll() {
    inKernel.keySet().forEach(number -> Tracing.spawner().linux().call(Sys.CLOSE, number, 0, 0, 0));
    inKernel.clear();
  }

  /** Writes at the descriptor's position, and returns the number of bytes. */
  public long write(int number, byte[] data) {
    if (number < STANDARD_STREAMS
        || process
            .task()
            .process()
            .descriptors()
            .find(inKernel(number))
            .filter(RegularFile.class::isInstance)
            .isEmpty()) {
      return process
          .call(Sys.WRITE)
          .file(number)
          .run(call -> call.description(0).write(call, IoVector.of(data)));
    }
    // The position moves first, since another thread may write while this one waits for the disk.
    long written = writeAt(number, data, advance(number, data.length) - data.length);
    if (written < data.length) {
      advance(number, Math.max(0, written) - data.length);
    }
    return written;
  }

  private static long advance(int number, long bytes) {
    return Tracing.spawner().linux().call(Sys.LSEEK, number, bytes, OpenFile.SEEK_CUR, 0);
  }

  /** Writes less than all only after an error, although the kernel takes a long write in parts. */
  public long writeAt(int number, byte[] data, long position) {
    int done = 0;
    do {
      IoVector rest = IoVector.of(data, done);
      long at = position + done;
      long count =
          process
              .call(Sys.PWRITE64)
              .file(number)
              .run(call ->
                  call.description(0, OpenFile.class, Errno.ESPIPE).writeAt(call, rest, at));
      if (count < 0) {
        return done > 0 && count == Errno.ENOSPC.result() ? done : count;
      }
      done += (int) count;
    } while (done < data.length);
    return done;
  }

  /**
   * Hears of a new mapping. The real process gets one too, if the file can be written through it.
   */
  public void mapped(long address, int number, boolean writes, long position, long length) {
    mappings.subMap(address, address + length).clear();
    if (writes) {
      long own =
          process
              .call(Sys.MMAP)
              .number(0)
              .number(length)
              .number(READ_AND_WRITE)
              .number(MAP_SHARED)
              .file(number)
              .number(position)
              .run();
      if (own < 0) {
        throw process.refuse("it maps more files than the simulator can");
      }
      mappings.put(address, new Mapping(own, length));
    }
  }

  public long forceMapped(long address, long length) {
    Map.Entry<Long, Mapping> mapping = mappings.floorEntry(address);
    if (mapping == null || address >= mapping.getKey() + mapping.getValue().length()) {
      return 0;
    }
    long page = address & -Inode.BLOCK_BYTES;
    return process
        .call(Sys.MSYNC)
        .number(mapping.getValue().inKernel() + page - mapping.getKey())
        .number(address - page + length)
        .number(MS_SYNC)
        .run();
  }

  /** Hears of fdopendir(3). The real folder has only a part of the names. */
  public void beginListing(int number, long listing) {
    List<String> names = names(call -> call.descriptors().get(inKernel(number)).attributes());
    listings.put(listing, new Listing(number, names.iterator()));
  }

  public Optional<String> nextName(long listing) {
    return Optional.of(listings.get(listing).names()).filter(Iterator::hasNext).map(Iterator::next);
  }

  public void endListing(long listing) {
    closing(listings.remove(listing).descriptor());
  }
}
