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
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;

/**
 * The disk of a host. It knows what programs have forced to it (fsync), since only that outlives a
 * power failure. Names and deletions of files outlive it at once, unless it {@link #actAsExt4 acts
 * as ext4}.
 */
public final class HostDisk {
  /** How often ext4 commits its journal by itself. */
  private static final long COMMIT_NANOS = 5_000_000_000L;

  /** The same for XFS and Btrfs. */
  private static final long LATE_COMMIT_NANOS = 30_000_000_000L;

  private final Path directory;
  private final Path links;
  private final SplittableRandom random;
  private final DiskTrouble trouble;
  private final FileTimes times = new FileTimes();
  private final DiskFiles files;
  private final DiskChanges changes;
  private final DiskDamage damage;

  /** Names that were forced, with their file or their folder. */
  private final Set<Path> forcedNames = new HashSet<>();

  /** Null unless it acts as ext4. */
  private Journal journal;

  /** Whether it keeps track of forced data. That is slow, and only some faults need it. */
  private boolean remembers = true;

  private boolean losesRenames;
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
    this.random = random;
    this.trouble = new DiskTrouble(random);
    this.files = new DiskFiles(directory, links);
    this.changes = new DiskChanges(directory, files);
    this.damage = new DiskDamage(this, files);
  }

  /** Returns the folder that it holds. */
  public Path directory() {
    return directory;
  }

  /** Stops keeping track of forced data. Call this before any program starts. */
  public void neverLosesPower() {
    remembers = false;
  }

  /** Returns whether it keeps track of forced data. */
  public boolean canLosePower() {
    return remembers;
  }

  /**
   * Lets a power failure keep some of what was not forced, and forget the last changes of names, as
   * ext4 does with its default options. Call this once, before any program starts.
   */
  public void actAsExt4() {
    // Also without a journal, so that later draws do not depend on whether the power can fail.
    SplittableRandom own = random.split();
    if (remembers) {
      journal = new Journal(files, own);
      changes.setJournal(journal);
      commitNowAndThen(CurrentLoop.get());
    }
  }

  /**
   * Acts as ext4, except that a power failure undoes a recent rename although other files and
   * folders were forced since, as POSIX allows. Call this in place of {@link #actAsExt4}.
   */
  public void actAsPosix() {
    losesRenames = remembers;
    actAsExt4();
  }

  private void commitNowAndThen(ThreadLoop loop) {
    commit();
    loop.at(
        loop.later(losesRenames ? LATE_COMMIT_NANOS : COMMIT_NANOS), () -> commitNowAndThen(loop));
  }

  /** Puts all changes of names on the disk. Call it before others than programs change files. */
  public void commit() {
    unchecked(changes::commit);
  }

  /** Returns what is told of the changes that programs make. */
  public DiskChanges changes() {
    return changes;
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
    // Keep the file name: Netty's libraries derive the package of their classes from it.
    Path folder = Files.createDirectories(links.resolve("library-" + count++));
    return Files.copy(library, folder.resolve(library.getFileName()));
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

  /** Returns what damages its files. */
  public DiskDamage damage() {
    return damage;
  }

  /** Returns when its files were changed. */
  public FileTimes times() {
    return times;
  }

  /** Returns how many bytes an open file of this size takes at a position without more space. */
  public long allocatedFrom(Object key, long size, long position) {
    DiskFile file = files.withKey(key);
    int pages = FileContent.pagesFor(size);
    int end = file == null ? pages : file.nextHole((int) (position / FileContent.PAGE), pages);
    return Math.max(0, (long) end * FileContent.PAGE - position);
  }

  /** Forces all of the file or folder with this real path. */
  public void force(Path file) throws IOException {
    Object key = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    force(ForceRequest.whole(file, key, true));
  }

  /** Forces data or a folder's names, which takes virtual time. Call it in a simulated thread. */
  public void force(ForceRequest request) throws IOException {
    if (!tryForce(request)) {
      throw new IOException("Input/output error");
    }
  }

  /** The same, but it returns false if the simulated device fails. */
  public boolean tryForce(ForceRequest request) throws IOException {
    String name = String.valueOf(request.name().getFileName());
    Events.before(ProgramEvent.Kind.FSYNC, name);
    Optional<DiskFile> file =
        remembers ? files.opened(request.key(), request.name()) : Optional.empty();
    if (!(file.isPresent() ? forceData(file.get(), request) : forceNames(request.name()))) {
      return false;
    }
    Events.after(ProgramEvent.Kind.FSYNC, name);
    return true;
  }

  private boolean forceData(DiskFile file, ForceRequest request) throws IOException {
    DiskFile.Force force = file.beginForce(request.from(), request.to());
    awaitDevice();
    if (losesRenames) {
      journal.commitUpTo(file);
    } else if (journal != null && journal.isCommittedBy(force, request.metadata())) {
      journal.commit();
    }
    if (trouble.forceFails()) {
      force.fail();
      return false;
    }
    force.succeed();
    forcedNames.add(request.name());
    if (force.isWhole()) {
      settled(file);
    }
    return true;
  }

  private boolean forceNames(Path folder) throws IOException {
    Map<Path, DiskFile> named = remembers && journal == null ? files.in(folder) : Map.of();
    awaitDevice();
    // A folder of an image, or one that was renamed while it was open, has another path by now.
    if (losesRenames && Files.isDirectory(folder) && folder.toRealPath().startsWith(directory)) {
      journal.commitUpTo(folder.toRealPath());
    } else {
      changes.commit();
    }
    if (trouble.forceFails()) {
      return false;
    }
    forcedNames.addAll(named.keySet());
    named.values().forEach(DiskFile::keepName);
    return true;
  }

  /** Like a system call, it uses up neither an interrupt nor an unpark. */
  private void awaitDevice() {
    ThreadLoop loop = CurrentLoop.get();
    long end = loop.later(trouble.forceNanos());
    boolean interrupted = false;
    boolean unparked = false;
    while (loop.now() < end) {
      LockSupport.parkNanos(end - loop.now());
      interrupted |= Thread.interrupted();
      unparked |= loop.now() < end;
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    } else if (unparked) {
      LockSupport.unpark(Thread.currentThread());
    }
  }

  /** Regards a file that the simulator has put there as one that has long been on the disk. */
  public void keepAsItIs(Path file) throws IOException {
    Optional<DiskFile> data = remembers ? files.at(file) : Optional.empty();
    if (data.isPresent()) {
      keep(file, data.get().read());
    }
  }

  /** Regards all writes to a file as forced, until the next power failure. */
  public void writeThrough(Path file) throws IOException {
    if (remembers && Files.isRegularFile(file)) {
      Path real = file.toRealPath();
      Optional<DiskFile> data = files.at(real);
      if (data.isPresent()) {
        keep(real, data.get().read());
        data.get().setWrittenThrough(true);
      }
    }
  }

  /** Forces all files at once and in no time, as a machine does that is shut down in order. */
  public void sync() {
    sync(directory);
  }

  /** The same for the files below a real path, and for all names. */
  public void sync(Path top) {
    unchecked(() -> {
      changes.commit();
      for (Map.Entry<Path, DiskFile> file : all().entrySet()) {
        if (file.getKey().startsWith(top)) {
          keep(file.getKey(), file.getValue().read());
        }
      }
    });
  }

  /** Marks files that the harness wrote as durable, such as those a program needs to start. */
  public void syncForeign() {
    unchecked(() -> {
      for (Map.Entry<Path, DiskFile> file : all().entrySet()) {
        if (file.getValue().isForeign()) {
          changes.commit();
          keep(file.getKey(), file.getValue().read());
        }
      }
    });
  }

  /**
   * Writes back what files held at the last call, as an operating system does after some seconds.
   * Called now and then.
   */
  public void writeBack() {
    unchecked(() -> {
      if (!losesRenames) {
        changes.commit();
      }
      BitSet visited = new BitSet();
      for (Map.Entry<Path, DiskFile> named : all().entrySet()) {
        DiskFile file = named.getValue();
        // A file can have several names.
        if (!visited.get(file.index()) && file.writeBack()) {
          settled(file);
        }
        visited.set(file.index());
        if (file.onDisk().isPresent()) {
          forcedNames.add(named.getKey());
        }
      }
      // An undone change can bring a deleted file back.
      if (journal == null || journal.isCommitted()) {
        files.dropDeleted().forEach(this::settled);
      }
    });
  }

  private Map<Path, DiskFile> all() throws IOException {
    return remembers ? files.all() : Map.of();
  }

  private void keep(Path name, DiskFile.State state) {
    state.keep();
    forcedNames.add(name);
    settled(state.file());
  }

  private void settled(DiskFile file) {
    if (journal != null) {
      journal.settled(file);
    }
  }

  private static void unchecked(DiskAction action) {
    try {
      action.run();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the files of a simulated disk", e);
    }
  }

  /**
   * Takes back what was not forced: files get the content of their last force, and those that never
   * were forced are gone. But they are empty if their folder was forced, or a file that they have
   * replaced. If it acts as ext4, the journal decides which names and writes stay.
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
      for (Map.Entry<Path, DiskFile> file : all().entrySet()) {
        if (file.getValue().isWrittenThrough()) {
          keep(file.getKey(), file.getValue().read());
          file.getValue().setWrittenThrough(false);
        }
      }
      List<Path> lost = new ArrayList<>(undoNames());
      for (Map.Entry<Path, DiskFile> file : all().entrySet()) {
        if (takeBack(file.getKey(), file.getValue())) {
          lost.add(file.getKey());
        }
      }
      return lost.stream()
          .map(file -> directory.relativize(file).toString())
          .distinct()
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot undo what was not forced", e);
    }
  }

  private List<Path> undoNames() throws IOException {
    if (!losesRenames) {
      return journal == null ? List.of() : journal.losePower();
    }
    List<Path> undone = journal.loseRename();
    if (!undone.isEmpty()) {
      CurrentLoop.get()
          .note(
              "a power failure undid a rename whose folder was not synced (disk=posix); POSIX allows that, but ext4 may have kept it");
    }
    return undone;
  }

  /** Returns whether the file has lost something. */
  private boolean takeBack(Path name, DiskFile file) throws IOException {
    if (file.onDisk().isEmpty() && journal == null && !forcedNames.contains(name)) {
      Files.delete(name);
      return true;
    }
    return file.restore(file.onDisk().orElse(FileContent.NOTHING));
  }
}
