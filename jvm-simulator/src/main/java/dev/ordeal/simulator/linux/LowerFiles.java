package dev.ordeal.simulator.linux;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The files with which a {@link Layer} begins. They are read where they are, and never changed. A
 * name is copied up to the disk before it is written, moved or deleted, and counts only there from
 * then on. So a power failure can undo each of these changes as for any other file.
 */
final class LowerFiles {
  private static final List<Integer> TYPES = List.of(Inode.S_IFREG, Inode.S_IFDIR, Inode.S_IFLNK);
  private static final int OTHERS_WRITE = 2;

  /** Most programs miss a few files in large folders, which cost more to list. */
  private static final int MISSES_BEFORE_LISTING = 2_000;

  /** A file that has not been copied. */
  record Original(RealPath path, long size, Permissions permissions, OptionalLong changedNanos) {}

  /** Tells what programs see of a real file; {@code below} is empty or begins with a slash. */
  private interface View {
    Original of(String below, RealPath path, int mode, long size, Owner real);
  }

  private final RealPath top;
  private final Path source;
  private final View view;
  private final Predicate<Path> hidden;
  private final Set<RealPath> copied = new HashSet<>();
  private final Set<RealPath> lookedFor = new HashSet<>();

  /** Only names in these are looked up, so the real kernel follows no link. */
  private final Set<RealPath> folders = new HashSet<>();

  /**
   * The names in folders where a look-up has failed. Ruby tries hundreds of folders for each file
   * that it loads, and a failed system call costs an exception.
   */
  private final Map<RealPath, Set<RealPath>> listings = new HashMap<>();

  private boolean isOfImage;
  private int misses;

  private LowerFiles(RealPath top, Path source, View view, Predicate<Path> hidden) {
    this.hidden = hidden;
    this.top = top;
    this.source = source;
    this.view = view;
  }

  /** Shows a folder of an image at {@code top}; empty if no folder has that very path. */
  static Optional<LowerFiles> ofImage(RealPath top, ImageFiles image, String folder)
      throws IOException {
    Path source = image.root().toRealPath();
    for (String name : folder.split("/", -1)) {
      source = new RealPath(RealPath.Area.OUTSIDE, name).toPath(source);
      if (!Files.isDirectory(source, LinkOption.NOFOLLOW_LINKS)) {
        return Optional.empty();
      }
    }
    View view =
        (below, path, mode, size, real) -> {
          ImageFiles.Attributes given =
              image
                  .attributes()
                  .getOrDefault(
                      folder.equals("/") && !below.isEmpty() ? below : folder + below,
                      new ImageFiles.Attributes(Permissions.usualMode(mode), 0, 0, 0));
          return new Original(
              path,
              size,
              new Permissions(
                  (mode & Inode.S_IFMT) | (given.mode() & Inode.PERMISSIONS),
                  new Owner(given.user(), given.group())),
              OptionalLong.of(TimeUnit.SECONDS.toNanos(given.modifiedSeconds())));
        };
    LowerFiles files = new LowerFiles(top, source, view, any -> false);
    files.isOfImage = true;
    return Optional.of(files);
  }

  /**
   * Shows a file or folder of the user at {@code top}; empty if there is none.
   *
   * @param owner unless it is root, it gets the files of whoever runs Ordeal, as on Docker Desktop
   */
  static Optional<LowerFiles> ofUser(RealPath top, Path source, Owner owner) throws IOException {
    int caller = caller();
    View view =
        (below, path, mode, size, real) -> {
          if (real.user() != caller) {
            return new Original(path, size, new Permissions(mode, real), OptionalLong.empty());
          }
          // Servers insist on private keys, and users open folders for data to all.
          boolean isMeant =
              (mode & Inode.S_IFMT) == Inode.S_IFREG
                  ? Permissions.isPrivate(mode)
                  : (mode & OTHERS_WRITE) != 0;
          return new Original(
              path,
              size,
              new Permissions(
                  isMeant ? mode : Permissions.usualMode(mode), owner.user() == 0 ? real : owner),
              OptionalLong.empty());
        };
    return Files.exists(source)
        ? Optional.of(new LowerFiles(top, source.toRealPath(), view, StoredRuns::includes))
        : Optional.empty();
  }

  /** Returns whether {@link #ofUser} shows a file with another user than it really has. */
  static boolean changesUser(Path source, Owner owner) throws IOException {
    return owner.user() != 0
        && owner.user() != caller()
        && Files.exists(source)
        && (int) Files.getAttribute(source, "unix:uid") == caller();
  }

  private static int caller() throws IOException {
    return (int) Files.getAttribute(Path.of("/proc/self"), "unix:uid");
  }

  private String below(RealPath name) {
    return name.text().substring(top.text().length());
  }

  private RealPath original(RealPath name) {
    return new RealPath(RealPath.Area.OUTSIDE, RealPath.textOf(source) + below(name));
  }

  /**
   * Returns the file for a name whose folder has been found before. It hides devices and sockets.
   */
  Optional<Original> find(RealPath name) throws IOException {
    if (copied.contains(name) || !(name.equals(top) || folders.contains(name.parent()))) {
      return Optional.empty();
    }
    Set<RealPath> listed = name.equals(top) ? null : listings.get(name.parent());
    if (listed != null && !listed.contains(name)) {
      return Optional.empty();
    }
    RealPath original = original(name);
    lookedFor.add(original);
    if (!name.equals(top) && !folders.contains(name) && hidden.test(original.toPath(source))) {
      return Optional.empty();
    }
    Map<String, Object> real;
    try {
      real =
          Files.readAttributes(
              original.toPath(source), "unix:mode,size,uid,gid", LinkOption.NOFOLLOW_LINKS);
    } catch (AccessDeniedException e) {
      throw e;
    } catch (FileSystemException missing) {
      if (isOfImage && !name.equals(top) && ++misses > MISSES_BEFORE_LISTING) {
        RealPath folder = name.parent();
        listings.put(folder, names(folder).stream().map(folder::child).collect(Collectors.toSet()));
      }
      return Optional.empty();
    }
    int mode = (int) real.get("mode");
    if ((mode & Inode.S_IFMT) == Inode.S_IFDIR) {
      folders.add(name);
    }
    return TYPES.contains(mode & Inode.S_IFMT)
        ? Optional.of(
            view.of(
                below(name),
                original,
                mode,
                (long) real.get("size"),
                new Owner((int) real.get("uid"), (int) real.get("gid"))))
        : Optional.empty();
  }

  /** Returns the names that a folder had at first. */
  List<String> names(RealPath folder) throws IOException {
    return folders.contains(folder)
        ? RealFolders.names(original(folder).toPath(source)).stream()
            .filter(name -> !hidden.test(original(folder.child(name)).toPath(source)))
            .toList()
        : List.of();
  }

  void copied(RealPath name) {
    copied.add(name);
  }

  /** Returns the real files that were looked for, even in vain. */
  List<Path> inputs() {
    return lookedFor.stream().map(each -> each.toPath(source)).toList();
  }

  record Saved(Set<RealPath> copied, Set<RealPath> folders) {}

  Saved save() {
    return new Saved(Set.copyOf(copied), Set.copyOf(folders));
  }

  void restore(Saved saved, UnaryOperator<RealPath> ownName) {
    saved.copied().stream().map(ownName).forEach(copied::add);
    saved.folders().stream().map(ownName).forEach(folders::add);
  }

  /** Shows all files again, after their copies were erased. */
  void restore() {
    copied.clear();
  }
}
