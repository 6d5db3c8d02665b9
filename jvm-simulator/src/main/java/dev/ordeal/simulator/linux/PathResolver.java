package dev.ordeal.simulator.linux;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Follows paths as path_resolution(7) describes. The real kernel gets only the results, so no link
 * leads it out of a host's folder.
 */
final class PathResolver {
  private static final String ROOT = "/";
  static final int MOST_LINKS = 40;

  /** Leaves room for the host's folder within the 4096 bytes of a real path. */
  private static final int LONGEST_PATH = 3000;

  private final HostFiles files;
  private final Mounts mounts;
  private final GeneratedFiles generated;

  PathResolver(HostKernel kernel, HostFiles files, Mounts mounts) {
    this.files = files;
    this.mounts = mounts;
    generated = new GeneratedFiles(kernel, files, mounts);
  }

  /** Follows all links. */
  Location target(Call call, PathArgument path) throws IOException {
    return resolve(call, path, true);
  }

  /** Follows all links but one at the end. */
  Location name(Call call, PathArgument path) throws IOException {
    return resolve(call, path, false);
  }

  Location resolve(Call call, PathArgument path, boolean followsLast) throws IOException {
    if (path.text().isEmpty()) {
      throw Errno.ENOENT.error();
    }
    boolean wantsFolder = path.text().endsWith("/");
    Deque<String> rest = new ArrayDeque<>();
    push(path.text(), rest);
    Location at =
        locate(call, path.text().startsWith(ROOT) ? ROOT : seen(folder(call, path.folder())));
    int links = 0;
    while (!rest.isEmpty()) {
      Location next = step(call, at, rest.pop());
      Optional<String> link =
          followsLast || wantsFolder || !rest.isEmpty() ? link(next) : Optional.empty();
      if (link.isEmpty()) {
        at = next;
      } else if (++links > MOST_LINKS) {
        throw Errno.ELOOP.error();
      } else {
        push(link.get(), rest);
        at = link.get().startsWith(ROOT) ? locate(call, ROOT) : at;
      }
    }
    if (wantsFolder && at.inode().filter(file -> !file.isFolder()).isPresent()) {
      throw Errno.ENOTDIR.error();
    }
    return at;
  }

  static void push(String path, Deque<String> rest) {
    String[] parts = path.split("/", -1);
    for (int i = parts.length - 1; i >= 0; i--) {
      if (!parts[i].isEmpty()) {
        rest.push(parts[i]);
      }
    }
  }

  private Location step(Call call, Location from, String name) throws IOException {
    if (!from.existing().isFolder()) {
      throw Errno.ENOTDIR.error();
    }
    call.credentials().require(from.existing(), Credentials.EXECUTE);
    return name.equals(".") ? from : entry(call, from.seen(), from.existing(), name);
  }

  /** Returns an entry of a folder, which may be one of the dots. */
  Location entry(Call call, String seen, Inode folder, String name) throws IOException {
    return name.equals("..") ? locate(call, parent(seen)) : locate(call, child(seen, name), folder);
  }

  static String child(String seen, String name) {
    return switch (name) {
      case "." -> seen;
      case ".." -> parent(seen);
      default -> (seen.equals(ROOT) ? "" : seen) + "/" + name;
    };
  }

  static String parent(String seen) {
    return seen.substring(0, Math.max(1, seen.lastIndexOf('/')));
  }

  private Location locate(Call call, String seen) throws IOException {
    return locate(
        call, seen, files.find(mounts.real(parent(seen))).orElseThrow(Errno.ENOENT::error));
  }

  private Location locate(Call call, String seen, Inode folder) throws IOException {
    if (seen.length() > LONGEST_PATH) {
      throw call.kernel()
          .refuse("a path of more than " + LONGEST_PATH + " characters", Errno.ENAMETOOLONG);
    }
    RealPath real = mounts.real(seen);
    if (real.area() != RealPath.Area.GENERATED) {
      Optional<Inode> file =
          real.area() == RealPath.Area.MEMORY && mounts.isTop(seen)
              ? generated.makeFolder(real)
              : files.find(real);
      return new Location(seen, real, folder, file, Optional.empty());
    }
    Optional<GeneratedFile> file = generated.find(call.task(), seen);
    if (file.isEmpty() && GeneratedFiles.mayBeGap(seen)) {
      call.setGap("has no " + seen);
    }
    return new Location(
        seen,
        real,
        folder,
        file.isEmpty() ? Optional.empty() : generated.write(seen, file.get()),
        file);
  }

  Mounts mounts() {
    return mounts;
  }

  /** Returns a name for a file in memory that no folder has. */
  RealPath unlisted(String name) {
    return mounts.unlisted(name);
  }

  /** Returns the text of a symbolic link that can be followed; empty if there is none. */
  Optional<String> link(Location at) throws IOException {
    if (at.generated().isPresent()) {
      return at.generated().get() instanceof GeneratedFile.Link link
          ? Optional.of(link.target())
          : Optional.empty();
    }
    return at.inode().filter(Inode::isLink).isEmpty()
        ? Optional.empty()
        : Optional.of(files.target(at.existing()));
  }

  /** Returns the folder behind a descriptor or AT_FDCWD. */
  Inode folder(Call call, int descriptor) {
    if (descriptor == PathArgument.AT_FDCWD) {
      return call.process().files().folder();
    }
    if (call.descriptors().get(descriptor) instanceof OpenFolder open) {
      return open.inode;
    }
    throw Errno.ENOTDIR.error();
  }

  /** Returns the path of a file, or fails with ENOENT if it has been deleted. */
  String seen(Inode file) {
    if (!files.isNamed(file)) {
      throw Errno.ENOENT.error();
    }
    return mounts.seen(file.name);
  }
}
