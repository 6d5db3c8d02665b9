package dev.ordeal.simulator.process;

import dev.ordeal.simulator.event.ProgramEvent;
import dev.ordeal.simulator.thread.CurrentLoop;
import dev.ordeal.simulator.thread.Events;
import dev.ordeal.simulator.thread.ThreadLoop;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * The disk of a host. It knows what programs have forced to it (fsync), since only that outlives a
 * power failure. Names and deletions of files outlive it at once, as in a journaling file system.
 */
public final class HostDisk {
  private static final int PAGE = 4096;

  /** The content of a file when it was forced last. */
  private static final class Forced {
    private final FileContent content;

    /** Another name of the file, which keeps its number from being given to a new file. */
    private final Path link;

    private Forced(FileContent content, Path link) {
      this.content = content;
      this.link = link;
    }
  }

  private final Path directory;
  private final Path links;
  private final DiskTrouble trouble;
  private final FileTimes times = new FileTimes();
  private final Map<Object, Forced> forced = new HashMap<>();

  /** The content of files when they could not be forced. */
  private final Map<Object, FileContent> failed = new HashMap<>();

  /** What the files held when they were last looked at for {@link #writeBack}. */
  private Map<Path, FileContent> seen = Map.of();

  /** Names under which files were forced. */
  private final Set<Path> forcedNames = new HashSet<>();

  /** The keys of files whose writes are all forced at once. */
  private final Set<Object> writtenThrough = new HashSet<>();

  /** Whether it keeps track of forced data. That is slow, and only power failures need it. */
  private boolean remembers = true;

  private String nativeStorage;
  private int count;

  /**
   * Creates a disk that holds a directory of the real file system.
   *
   * @param links a directory of the same file system, for what programs do not see
   */
  public HostDisk(Path directory, Path links, SplittableRandom random) {
    this.directory = directory;
    this.links = links;
    this.trouble = new DiskTrouble(random);
  }

  /** Stops keeping track of forced data. Call this before any program starts. */
  public void neverLosesPower() {
    remembers = false;
  }

  /** Returns the folder for temporary files; the disk creates it when it is asked for. */
  public Path temporary() {
    try {
      return Files.createDirectories(directory.resolve("tmp"));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot create the folder for temporary files", e);
    }
  }

  /** Returns whether a file is one of the simulator's own, which programs do not see. */
  public boolean hides(Path file) {
    return file.startsWith(links);
  }

  /** Copies a native library to where programs do not see it. */
  Path copyLibrary(Path library) throws IOException {
    Files.createDirectories(links);
    return Files.copy(library, links.resolve("library-" + count++));
  }

  /** Remembers a native library that forces files, which this class does not notice. */
  public void setNativeStorage(String library) {
    nativeStorage = library;
  }

  /** Returns this library; null if there is none. */
  public String nativeStorage() {
    return nativeStorage;
  }

  /** Returns what is wrong with it. */
  public DiskTrouble trouble() {
    return trouble;
  }

  /** Returns when its files were changed. */
  public FileTimes times() {
    return times;
  }

  /** Forces a file, which takes virtual time. Call it in a simulated thread. */
  public void force(Path file) throws IOException {
    String name = String.valueOf(file.getFileName());
    Events.before(ProgramEvent.Kind.FSYNC, name);
    boolean isData = remembers && Files.isRegularFile(file);
    FileContent content = isData ? read(file) : null;
    ThreadLoop loop = CurrentLoop.get();
    long end = loop.later(trouble.forceNanos());
    boolean interrupted = false;
    while (loop.now() < end) {
      LockSupport.parkNanos(end - loop.now());
      interrupted |= Thread.interrupted();
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    if (trouble.forceFails()) {
      if (isData && Files.exists(file)) {
        failed.put(keyOf(file), content);
      }
      throw new IOException("Input/output error");
    }
    if (isData && Files.exists(file)) {
      keep(file, content);
    }
    Events.after(ProgramEvent.Kind.FSYNC, name);
  }

  /** Regards all writes to a file as forced, since a program has opened it so. */
  public void writeThrough(Path file) throws IOException {
    if (remembers && Files.isRegularFile(file)) {
      keep(file, read(file));
      writtenThrough.add(keyOf(file));
    }
  }

  /** Forces all files at once and in no time, as a machine does that is shut down in order. */
  public void sync() {
    try {
      for (Path file : files()) {
        keep(file, read(file));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the files of a simulated disk", e);
    }
  }

  /**
   * Writes back files that no longer change, as an operating system does after some seconds. Called
   * now and then.
   */
  public void writeBack() {
    try {
      Map<Path, FileContent> contents = new HashMap<>();
      for (Path file : files()) {
        FileContent content = read(file);
        contents.put(file, content);
        if (seen.containsKey(file) && content.isSame(seen.get(file))) {
          keep(file, content);
        }
      }
      seen = contents;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the files of a simulated disk", e);
    }
  }

  private FileContent read(Path file) throws IOException {
    Forced last = forced.get(keyOf(file));
    return FileContent.read(file, last == null ? FileContent.NOTHING : last.content);
  }

  private void keep(Path file, FileContent content) throws IOException {
    Object key = keyOf(file);
    Forced before = forced.get(key);
    Path link = before == null ? links.resolve("forced-" + count++) : before.link;
    if (before == null) {
      Files.createDirectories(links);
      Files.createLink(link, file);
    }
    FileContent old = before == null ? FileContent.NOTHING : before.content;
    forced.put(key, new Forced(withoutFailed(content, failed.get(key), old), link));
    forcedNames.add(file);
  }

  /**
   * Returns what reaches the disk when a file is forced after a failure. Linux regards the pages
   * that it could not write as written, so they are lost unless the program writes them again.
   */
  private static FileContent withoutFailed(
      FileContent content, FileContent failed, FileContent old) {
    return failed == null
        ? content
        : FileContent.of(withoutFailed(content.bytes(), failed.bytes(), old.bytes()));
  }

  private static byte[] withoutFailed(byte[] content, byte[] failed, byte[] old) {
    byte[] written = content.clone();
    for (int from = 0; from < content.length; from += PAGE) {
      int to = Math.min(from + PAGE, content.length);
      if (!isSame(failed, old, from, to) && isSame(failed, content, from, to)) {
        byte[] before = Arrays.copyOf(old, Math.max(to, old.length));
        System.arraycopy(before, from, written, from, to - from);
      }
    }
    return written;
  }

  private static boolean isSame(byte[] one, byte[] other, int from, int to) {
    return Arrays.equals(
        one,
        Math.min(from, one.length),
        Math.min(to, one.length),
        other,
        Math.min(from, other.length),
        Math.min(to, other.length));
  }

  private static Object keyOf(Path file) throws IOException {
    return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
  }

  /**
   * Takes back what was not forced: files get the content of their last force, and those that never
   * were forced are gone. But they are empty if they have replaced a file that was forced, since
   * its name stays.
   *
   * @return the names of the files that lost something
   * @throws IllegalStateException after {@link #neverLosesPower}
   */
  public List<String> losePower() {
    if (!remembers) {
      throw new IllegalStateException(
          "this disk does not keep track of forced data, so its power cannot fail");
    }
    try {
      Map<String, FileContent> changed = new TreeMap<>();
      for (Path file : files()) {
        if (writtenThrough.contains(keyOf(file))) {
          keep(file, read(file));
        }
        Forced last = forced.get(keyOf(file));
        FileContent content = last == null ? null : last.content;
        if (content == null && forcedNames.contains(file)) {
          content = FileContent.NOTHING;
        }
        if (content == null || !content.isSame(read(file))) {
          changed.put(file.toString(), content);
        }
      }
      for (Map.Entry<String, FileContent> change : changed.entrySet()) {
        Path file = Path.of(change.getKey());
        if (change.getValue() == null) {
          Files.delete(file);
        } else {
          Files.write(file, change.getValue().bytes());
        }
      }
      writtenThrough.clear();
      return changed.keySet().stream()
          .map(file -> directory.relativize(Path.of(file)).toString())
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot undo what was not forced", e);
    }
  }

  private List<Path> files() throws IOException {
    if (!remembers || !Files.exists(directory)) {
      return List.of();
    }
    try (Stream<Path> walk = Files.walk(directory)) {
      return walk.filter(Files::isRegularFile).sorted().toList();
    }
  }
}
