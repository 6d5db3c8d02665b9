package dev.ordeal.simulator.process;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The changes of names and lengths that ext4 has not committed yet. They reach the disk in their
 * order. What this class cannot undo counts as committed, with all before it.
 *
 * <p>On a disk that {@link HostDisk#actAsPosix loses renames}, a force commits them only up to the
 * last change of its own file or folder.
 */
final class Journal {
  /**
   * A change.
   *
   * @param name the name that it concerns
   * @param from the earlier name, if it is a rename
   * @param file the regular file that got the name or the length
   * @param data what is on the disk if the change is
   */
  private record Entry(
      Path name,
      Optional<Path> from,
      Optional<DiskFile> file,
      DiskAction undo,
      List<DiskFile.State> data) {
    /** Returns whether it changes a name in a folder, or the path to that folder. */
    boolean concerns(Path folder) {
      return Stream.concat(Stream.of(name), from.stream())
          .anyMatch(each -> folder.equals(each.getParent()) || folder.startsWith(each));
    }
  }

  private final DiskFiles files;
  private final SplittableRandom random;
  private final List<Entry> entries = new ArrayList<>();

  /**
   * Files that were emptied and not forced since. When such a file is closed, ext4 writes it before
   * the next commit (auto_da_alloc). Here it need not even be closed.
   */
  private final List<DiskFile> emptied = new ArrayList<>();

  /** The files, by index, whose names or time stamps have changed since the last commit. */
  private final BitSet touched = new BitSet();

  /** The files, by index, that were given a length since then. */
  private final BitSet resized = new BitSet();

  Journal(DiskFiles files, SplittableRandom random) {
    this.files = files;
    this.random = random;
  }

  // ---- each is called before a change, and returns what to do when that has succeeded

  DiskAction creating(Path name) {
    return () -> {
      Optional<DiskFile> file = files.at(name);
      file.ifPresent(this::touch);
      add(name, file, () -> Files.delete(name), data());
    };
  }

  DiskAction deleting(Path name) throws IOException {
    Optional<DiskAction> back = restoring(name);
    return back.isEmpty() ? this::commit : () -> add(name, Optional.empty(), back.get(), data());
  }

  DiskAction renaming(Path from, Path to) throws IOException {
    Optional<DiskFile> file = files.at(from);
    file.ifPresent(this::touch);
    if (!Files.exists(to, NOFOLLOW_LINKS)) {
      return () ->
          entries.add(new Entry(to, Optional.of(from), file, () -> moveBack(from, to), data()));
    }
    Optional<DiskAction> back = restoring(to);
    if (back.isEmpty() || file.isEmpty() || file.equals(files.at(to))) {
      return this::commit;
    }
    DiskAction undo =
        () -> {
          moveBack(from, to);
          back.get().run();
        };
    // ext4 writes a file before it lets it replace another one (auto_da_alloc).
    return () -> entries.add(new Entry(to, Optional.of(from), file, undo, data(file.get())));
  }

  private static void moveBack(Path from, Path to) throws IOException {
    Files.move(to, from, StandardCopyOption.ATOMIC_MOVE);
  }

  private Optional<DiskAction> restoring(Path name) throws IOException {
    if (Files.isDirectory(name, NOFOLLOW_LINKS)) {
      return Optional.of(() -> Files.createDirectory(name));
    }
    Optional<DiskFile> file = files.at(name);
    file.ifPresent(this::touch);
    return file.map(each -> () -> Files.createLink(name, each.link()));
  }

  // ---- called after a change

  void resized(Path name, DiskFile file, long size) throws IOException {
    add(name, Optional.of(file), () -> {}, data(file));
    resized.set(file.index());
    if (size == 0 && !emptied.contains(file)) {
      emptied.add(file);
    }
  }

  void wrote(DiskFile file) throws IOException {
    touch(file);
    file.sample(random);
  }

  void touch(DiskFile file) {
    touched.set(file.index());
  }

  private void add(Path name, Optional<DiskFile> file, DiskAction undo, List<DiskFile.State> data) {
    entries.add(new Entry(name, Optional.empty(), file, undo, data));
  }

  private List<DiskFile.State> data(DiskFile... written) throws IOException {
    List<DiskFile.State> data = new ArrayList<>();
    for (DiskFile file : emptied) {
      data.add(file.read());
    }
    for (DiskFile file : written) {
      data.add(file.read());
    }
    return data;
  }

  // ---- the disk

  /** Returns whether a force commits, which it does only for a change of its own file's inode. */
  boolean isCommittedBy(DiskFile.Force force, boolean metadata) {
    DiskFile file = force.file();
    return force.allocates()
        || resized.get(file.index())
        || (metadata && (touched.get(file.index()) || file.isMapped()));
  }

  boolean isCommitted() {
    return entries.isEmpty();
  }

  /** Puts all changes on the disk. */
  void commit() throws IOException {
    keep(entries.size());
    for (DiskFile file : emptied) {
      file.read().keep();
    }
  }

  /** Commits the changes up to the last one of a file. */
  void commitUpTo(DiskFile file) {
    commitUpToLast(entry -> entry.file().equals(Optional.of(file)));
  }

  /** The same for the folder with this real path. */
  void commitUpTo(Path folder) {
    commitUpToLast(entry -> entry.concerns(folder));
  }

  private void commitUpToLast(Predicate<Entry> isForced) {
    int count = indexesOf(isForced).map(index -> index + 1).max().orElse(0);
    List<Entry> later = List.copyOf(entries.subList(count, entries.size()));
    keep(count);
    entries.addAll(later);
  }

  private IntStream indexesOf(Predicate<Entry> wanted) {
    return IntStream.range(0, entries.size()).filter(index -> wanted.test(entries.get(index)));
  }

  /** Learns that a file is on the disk or deleted. */
  void settled(DiskFile file) {
    emptied.remove(file);
  }

  private void keep(int count) {
    entries.subList(0, count).forEach(entry -> entry.data().forEach(DiskFile.State::keep));
    entries.clear();
    touched.clear();
    resized.clear();
  }

  /**
   * Keeps the first changes, and undoes the others. Files keep some of their writes only if all
   * changes are kept, since a write can change a length, which is in the journal too.
   *
   * @return the names whose changes were undone
   */
  List<Path> losePower() throws IOException {
    return undoFrom(random.nextBoolean() ? entries.size() : random.nextInt(entries.size() + 1));
  }

  /** The same, but the first change that it undoes is a rename, and it does so whenever it can. */
  List<Path> loseRename() throws IOException {
    int[] renames = indexesOf(entry -> entry.from().isPresent()).toArray();
    return undoFrom(renames.length == 0 ? entries.size() : renames[random.nextInt(renames.length)]);
  }

  private List<Path> undoFrom(int first) throws IOException {
    int kept = first;
    List<Path> undone = new ArrayList<>();
    for (int i = entries.size() - 1; i >= kept; i--) {
      try {
        entries.get(i).undo().run();
        undone.add(entries.get(i).name());
      } catch (NoSuchFileException | FileAlreadyExistsException | DirectoryNotEmptyException e) {
        // Somebody else than the host's programs has changed that name since.
        kept = i + 1;
      }
    }
    keep(kept);
    emptied.clear();
    if (undone.isEmpty()) {
      for (DiskFile file : files.all().values()) {
        file.keepSome(random);
      }
    }
    return undone;
  }
}
