package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The files of a container as the harness uses them: by the paths that its programs see, in no
 * time, and whatever their permissions are.
 */
public final class ContainerFiles {
  /** The folder of a host's disk with what its container has written outside of mounts. */
  public static final String ROOT_FOLDER = "container";

  /** The folder of a host's disk with what was written to its volumes. */
  public static final String VOLUMES_FOLDER = "volumes";

  private static final Permissions FOLDER = new Permissions(Inode.S_IFDIR | 0755, Owner.ROOT);
  private static final int MOUNT_POINT_MODE = 0644;

  private final HostFiles files;
  private final ContainerMounts mounts;

  /**
   * What the harness has written, by path. It is written again after an erasure, and in memory at
   * each start.
   */
  private final Map<String, Written> written = new LinkedHashMap<>();

  /** A file or folder that the harness has written. */
  public sealed interface Written {
    void writeTo(ContainerFiles container) throws IOException;
  }

  @SuppressWarnings("ByteBufferBackingArray") // It wraps a whole array, to compare its bytes.
  private record WrittenFile(String path, ByteBuffer content, int mode, Owner owner)
      implements Written {
    @Override
    public void writeTo(ContainerFiles container) throws IOException {
      container.write(path, content.array(), mode, owner);
    }
  }

  private record WrittenFolder(String path) implements Written {
    @Override
    public void writeTo(ContainerFiles container) throws IOException {
      container.writeFolder(path);
    }
  }

  ContainerFiles(HostFiles files, ContainerMounts mounts) {
    this.files = files;
    this.mounts = mounts;
  }

  /** Returns what the container was created with. */
  public Container settings() {
    return mounts.settings();
  }

  ContainerMounts mounts() {
    return mounts;
  }

  private <T> T using(Unsimulated.Work<T, IOException> work) throws IOException {
    files.acquire();
    try {
      return Unsimulated.get(work);
    } finally {
      files.release();
    }
  }

  void create() throws IOException {
    using(() -> {
      mounts.mountAll(this);
      return null;
    });
  }

  /** Fills what is in memory, for a program that starts. */
  Mounts start() throws IOException {
    mounts.start();
    makeFolders(resolve(settings().folder()));
    for (Map.Entry<String, Written> write : written.entrySet()) {
      if (real(resolve(write.getKey())).area() == RealPath.Area.MEMORY) {
        write.getValue().writeTo(this);
      }
    }
    return mounts.table();
  }

  /** Erases what programs have written, except in shared volumes; returns the number of files. */
  public int erase() throws IOException {
    int count = using(mounts::erase);
    create();
    for (Written write : written()) {
      write.writeTo(this);
    }
    return count;
  }

  /** Returns a path without links and dots. Its last parts need not exist. */
  String resolve(String path) throws IOException {
    Deque<String> rest = new ArrayDeque<>();
    PathResolver.push(path, rest);
    String at = "/";
    at(at);
    int links = 0;
    while (!rest.isEmpty()) {
      String next = PathResolver.child(at, rest.pop());
      Optional<Inode> link = at(next).filter(Inode::isLink);
      if (link.isEmpty()) {
        at = next;
      } else if (++links > PathResolver.MOST_LINKS) {
        throw new IOException(path + " leads through too many links in the container");
      } else {
        String target = files.target(link.get());
        PathResolver.push(target, rest);
        at = target.startsWith("/") ? "/" : at;
      }
    }
    return at;
  }

  private RealPath real(String seen) {
    return mounts.table().real(seen);
  }

  private Optional<Inode> at(String seen) throws IOException {
    return real(seen).isWritable() ? files.find(real(seen)) : Optional.empty();
  }

  private Optional<Inode> find(String path) throws IOException {
    return using(() -> at(resolve(path)));
  }

  /** Returns whether a path leads to a folder. */
  public boolean isFolder(String path) throws IOException {
    return find(path).filter(Inode::isFolder).isPresent();
  }

  /** Returns whether a path leads to a regular file that somebody may execute. */
  public boolean isExecutable(String path) throws IOException {
    return find(path).filter(Inode::isExecutable).isPresent();
  }

  /** Returns the content of a file. */
  public byte[] read(String path) throws IOException {
    Inode file =
        find(path)
            .filter(Inode::isRegular)
            .orElseThrow(
                () -> new NoSuchFileException(path, null, "the container has no such file"));
    return Unsimulated.get(() -> Files.readAllBytes(files.path(file.content())));
  }

  /** Returns the sorted names in a folder; none if there is no such folder. */
  public List<String> list(String path) throws IOException {
    return using(() -> {
      List<String> names = new ArrayList<>();
      for (Inode folder : find(path).filter(Inode::isFolder).stream().toList()) {
        for (String name : files.table(folder.name).names(folder)) {
          files.find(folder.name.child(name)).ifPresent(file -> names.add(name));
        }
      }
      return names;
    });
  }

  /** Returns where the real machine has what is written at a path. It may not exist. */
  public Path realPath(String path) throws IOException {
    return using(() -> files.path(writable(resolve(path))));
  }

  /** Looks up {@code user[:group]}. */
  Account account(String user) throws IOException {
    return using(() ->
        Account.of(user, text("/etc/passwd"), text("/etc/group"))
            .alsoIn(settings().options().groups(), text("/etc/group")));
  }

  /** The same before all is mounted, when a mount may still bring the user's name. */
  Owner accountOrRoot(String user) {
    try {
      return account(user).owner();
    } catch (IOException unknown) {
      return Owner.ROOT;
    }
  }

  private String text(String path) throws IOException {
    return find(path).filter(Inode::isRegular).isEmpty() ? "" : Struct.decode(read(path));
  }

  /** Writes a durable file, and the folders that it needs. */
  public void write(String path, byte[] content, int mode, Owner owner) throws IOException {
    using(() -> put(resolve(path), content, mode).owner = owner);
    written.put(path, new WrittenFile(path, ByteBuffer.wrap(content), mode, owner));
  }

  /** Creates a folder of root, unless it exists. */
  public void writeFolder(String path) throws IOException {
    using(() -> makeFolders(resolve(path)));
    written.put(path, new WrittenFolder(path));
  }

  public List<Written> written() {
    return List.copyOf(written.values());
  }

  private RealPath writable(String seen) throws IOException {
    if (!real(seen).isWritable()) {
      throw new IOException(seen + " belongs to the kernel of the container; name another path");
    }
    return real(seen);
  }

  private Inode put(String seen, byte[] content, int mode) throws IOException {
    RealPath name = writable(seen);
    InodeTable table = files.table(name);
    Optional<Inode> old = at(seen);
    if (old.filter(Inode::isFolder).isPresent()) {
      throw new IOException(seen + " is a folder in the container, and cannot become a file");
    }
    files.copyUp(old.isPresent() ? old.get() : makeFolders(PathResolver.parent(seen)));
    table.disk().commit();
    Path path = files.path(name);
    Files.createDirectories(path.getParent());
    Files.deleteIfExists(path);
    table.deleted(name);
    Files.write(path, content, StandardOpenOption.CREATE_NEW);
    Files.setAttribute(path, "unix:mode", Inode.realPermissions(mode));
    table.disk().keepAsItIs(path);
    Inode file = table.find(name).orElseThrow();
    new Permissions(Inode.S_IFREG | (mode & Inode.PERMISSIONS), Owner.ROOT).giveTo(file);
    return file;
  }

  /** Adds the files that Docker puts on top of every image. */
  void addEngineFiles() throws IOException {
    put("/.dockerenv", new byte[0], 0755);
    String etc = resolve("/etc");
    files.copyUp(makeFolders(etc));
    String mtab = PathResolver.child(etc, "mtab");
    if (at(mtab).isEmpty()) {
      // Relative, so that a copy of the node's files has no link to the real /proc.
      Files.createSymbolicLink(
          files.path(real(mtab)), Path.of(etc).relativize(Path.of("/proc/mounts")));
    }
  }

  /** Gives a mount an entry in its folder, unless that is not on the disk. */
  void makeMountPoint(String seen, boolean isFolder) throws IOException {
    if (!real(seen).isInLayer()) {
      return;
    }
    if (isFolder) {
      makeFolders(seen);
    } else if (at(seen).filter(file -> !file.isFolder()).isEmpty()) {
      put(seen, new byte[0], MOUNT_POINT_MODE);
    }
  }

  Inode makeFolders(String seen) throws IOException {
    Optional<Inode> found = at(seen);
    if (found.isEmpty()) {
      return makeFolder(
          makeFolders(mounts.table().isTop(seen) ? "/" : PathResolver.parent(seen)),
          writable(seen));
    }
    return found
        .filter(Inode::isFolder)
        .orElseThrow(() ->
            new IOException(seen + " is a file in the container, and cannot become a folder"));
  }

  /** Creates a folder in another one, unless its name is taken. */
  Inode makeFolder(Inode parent, RealPath name) throws IOException {
    if (files.find(name).isEmpty()) {
      files.copyUp(parent);
      Files.createDirectories(files.path(name));
      files.table(name).expect(name, FOLDER);
    }
    return files.find(name).orElseThrow();
  }
}
