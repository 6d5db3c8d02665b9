package dev.ordeal.simulator.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Is told how programs change the files of a disk whose power can fail. */
public final class DiskChanges {
  private static final DiskAction NOTHING = () -> {};

  private final Path directory;
  private final DiskFiles files;

  /** Null if names outlive a power failure at once. */
  private Journal journal;

  DiskChanges(Path directory, DiskFiles files) {
    this.directory = directory;
    this.files = files;
  }

  void setJournal(Journal newJournal) {
    journal = newJournal;
  }

  // ---- open files, by their keys

  /** A program is about to write to a descriptor of this real path for the first time. */
  public void beginsToWrite(Path path) throws IOException {
    files.at(path);
  }

  /** The same for a file that may have lost this path. */
  public void beginsToWrite(Object key, Path path) throws IOException {
    if (files.at(path).isEmpty()) {
      files.opened(key, path);
    }
  }

  /** Returns whether it matters where a file is written. */
  public boolean follows(Object key) {
    return files.withKey(key) != null;
  }

  /** A part of such a file was written. */
  public void wrote(Object key, long from, long to) throws IOException {
    DiskFile file = files.withKey(key);
    file.wrote(from, to);
    if (journal != null) {
      journal.wrote(file);
    }
  }

  /** Such a file is about to be written in a way that does not tell where. */
  public void writesAnywhere(Object key) throws IOException {
    files.withKey(key).wroteAnywhere();
    if (journal != null) {
      journal.touch(files.withKey(key));
    }
  }

  /** Such a file is about to be mapped to memory that can be written. */
  public void maps(Object key) {
    files.withKey(key).wasMapped();
  }

  // ---- each is called before a change, and returns what to do when that has succeeded

  /** A file with this real path gets a length. */
  public DiskAction resizing(Path path, long size) throws IOException {
    Optional<DiskFile> file = files.at(path);
    return () -> {
      if (file.isPresent()) {
        file.get().resized(size);
        if (journal != null) {
          journal.resized(path, file.get(), size);
        }
      }
    };
  }

  /** A file, a folder or a link gets a name that is free. */
  public DiskAction creating(Path path) throws IOException {
    // A link that leads nowhere would create a file with another name.
    Optional<Path> name = nameOf(path).filter(each -> !Files.isSymbolicLink(each));
    return name.isEmpty() ? otherwise() : journal.creating(name.get());
  }

  /** A file or a folder loses its name. */
  public DiskAction deleting(Path path) throws IOException {
    Optional<Path> name = nameOf(path);
    return name.isEmpty() ? otherwise() : journal.deleting(name.get());
  }

  /** A file or a folder gets another name. */
  public DiskAction renaming(Path from, Path to) throws IOException {
    if (files.keepsVersions() && Files.isRegularFile(from) && Files.isRegularFile(to)) {
      Optional<DiskFile> replaced = files.at(to.toRealPath());
      files.at(from.toRealPath()).ifPresent(file -> replaced.ifPresent(file::inheritVersions));
    }
    Optional<Path> before = nameOf(from);
    Optional<Path> after = nameOf(to);
    return before.isEmpty() || after.isEmpty()
        ? otherwise()
        : journal.renaming(before.get(), after.get());
  }

  private DiskAction otherwise() {
    return journal == null ? NOTHING : journal::commit;
  }

  /** Returns the path within its real folder; empty if no journal covers that. */
  private Optional<Path> nameOf(Path path) throws IOException {
    Path folder = path.toAbsolutePath().getParent();
    if (journal == null || folder == null || !Files.isDirectory(folder)) {
      return Optional.empty();
    }
    return Optional.of(folder.toRealPath().resolve(path.getFileName()))
        .filter(name -> name.startsWith(directory));
  }

  /** Puts all changes of names so far on the disk. */
  public void commit() throws IOException {
    otherwise().run();
  }
}
