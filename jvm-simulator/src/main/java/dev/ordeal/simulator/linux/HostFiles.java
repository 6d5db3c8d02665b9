package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.process.HostDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What the Linux programs of a host know of its files. While one runs, all changes go through the
 * simulator, so each real file is looked at only once.
 */
public final class HostFiles {
  private static final int USUAL_PERMISSIONS = 0644;
  private static final int ALL_EXECUTE = 0111;
  private static final int OF_OTHERS = 077;
  private static final int FIRST_PROCESS = 100;

  private final HostDisk disk;
  private final PreparedFiles prepared;
  private final Map<RealPath, Inode> byName = new LinkedHashMap<>();
  private final Map<Object, Inode> byKey = new HashMap<>();

  /** Those of earlier programs. A fault may have changed the real files since. */
  private final Map<RealPath, Inode> earlier = new LinkedHashMap<>();

  /** Those of names that are gone, which a power failure may bring back. */
  private final Map<RealPath, Integer> formerModes = new HashMap<>();

  /** Names of the real machine that do not exist. Each start of a program tries many. */
  private final Set<RealPath> missing = new HashSet<>();

  private final SortedSet<Path> binaries = new TreeSet<>();
  private final ProcessIds ids = new ProcessIds(FIRST_PROCESS);
  private long nextNumber = 2;
  private int programs;

  /** Begins without any knowledge of the files. */
  public HostFiles(HostDisk disk) {
    this.disk = disk;
    prepared = new PreparedFiles(disk);
  }

  /**
   * Lets a folder of the disk begin with the files of a real one, which must never change. Call it
   * before any program starts.
   */
  public void prepare(String folder, Path original) throws IOException {
    formerModes.putAll(prepared.add(original, new RealPath(RealPath.Area.DISK, "./" + folder)));
  }

  /** Copies all those files, for others than Linux programs to see. */
  public void copyPrepared() throws IOException {
    copyPrepared(new RealPath(RealPath.Area.DISK, "."));
  }

  /** Copies those below a folder, before the real kernel moves or deletes it. */
  void copyPrepared(RealPath folder) throws IOException {
    for (String name : prepared.below(folder).keySet()) {
      find(new RealPath(folder.area(), folder.text() + "/" + name));
    }
  }

  /** Returns the host's ids, which count on at each start since its files may hold earlier ones. */
  ProcessIds ids() {
    return ids;
  }

  PreparedFiles prepared() {
    return prepared;
  }

  /** Returns the programs, scripts and libraries of the real machine that have run on the host. */
  public List<Path> binaries() {
    return List.copyOf(binaries);
  }

  /**
   * Returns the regular files of the real machine that the last program has looked for, even in
   * vain.
   */
  public List<Path> inputs() {
    Stream<RealPath> found =
        byName.keySet().stream()
            .filter(name -> name.area() == RealPath.Area.OUTSIDE && byName.get(name).isRegular());
    return Stream.concat(found, missing.stream()).map(this::path).sorted().toList();
  }

  void addBinary(RealPath name) {
    if (name.area() == RealPath.Area.OUTSIDE) {
      binaries.add(path(name));
    }
  }

  /** Returns the folder beside the disk that has the host's other files. */
  RealPath machineFolder() {
    return new RealPath(
        RealPath.Area.GENERATED, "../." + disk.directory().getFileName() + "-machine");
  }

  void programStarted() throws IOException {
    if (programs++ > 0) {
      return;
    }
    missing.clear();
    byName.keySet().removeIf(name -> !name.isOnDisk());
    earlier.putAll(byName);
    byName.clear();
    byKey.clear();
    Unsimulated.run(
        () -> {
          Files.createDirectories(disk.directory().resolve(Command.TEMPORARY));
          try (Stream<Path> old = Files.walk(Files.createDirectories(path(machineFolder())))) {
            for (Path file : old.sorted(Comparator.reverseOrder()).toList()) {
              Files.delete(file);
            }
          }
        });
  }

  void programEnded() {
    programs--;
  }

  Path path(RealPath name) {
    return Unsimulated.get(() -> name.toPath(disk.directory()));
  }

  /** Returns the number for an inode that has no real file on the disk. */
  long nextNumber() {
    return nextNumber++;
  }

  /** Returns whether a file still has its {@link Inode#name}. */
  boolean isNamed(Inode file) {
    return byName.get(file.name) == file;
  }

  /** Returns the folder of a file that has a name; empty for a root. */
  Optional<Inode> folderOf(Inode file) {
    String path = file.name.text();
    return Optional.ofNullable(
        byName.get(
            new RealPath(file.name.area(), path.substring(0, Math.max(0, path.lastIndexOf('/'))))));
  }

  Optional<Inode> find(RealPath name) throws IOException {
    Inode known = byName.get(name);
    if (known != null) {
      return Optional.of(known);
    }
    if (missing.contains(name)) {
      return Optional.empty();
    }
    Optional<Inode> found = Unsimulated.get(() -> read(name));
    if (found.isEmpty() && name.area() == RealPath.Area.OUTSIDE) {
      missing.add(name);
    }
    found.ifPresent(file -> name(file, name));
    return found;
  }

  private Optional<Inode> read(RealPath name) throws IOException {
    Optional<Inode> before = Optional.ofNullable(earlier.remove(name));
    Optional<PreparedFiles.Waiting> copied = prepared.copy(name);
    copied.ifPresent(file -> formerModes.put(name, file.mode()));
    Path path = path(name);
    if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
      return Optional.empty();
    }
    Map<String, Object> real =
        Files.readAttributes(path, "unix:fileKey,mode,size,nlink", LinkOption.NOFOLLOW_LINKS);
    Object key = real.get("fileKey");
    if (name.isWritable() && byKey.containsKey(key)) {
      return Optional.of(byKey.get(key));
    }
    int mode = (int) real.get("mode");
    int type = mode & Inode.S_IFMT;
    before = before.filter(old -> type == old.realType());
    long number =
        before
            .map(old -> old.number)
            .or(() -> copied.map(PreparedFiles.Waiting::number))
            .orElseGet(() -> nextNumber++);
    Inode file = new Inode(key, number, name);
    file.mode = before.map(old -> old.mode).orElse(firstMode(name, mode));
    file.size = file.isFolder() ? Inode.BLOCK_BYTES : (long) real.get("size");
    file.reserved =
        before
            .map(old -> file.size < old.size ? Math.min(old.reserved, file.size) : old.reserved)
            .orElse(0L);
    file.changedNanos = before.map(old -> old.changedNanos).orElse(disk.times().lastChange(key));
    if (name.isWritable() && !file.isFolder()) {
      // The disk has a name of its own for each file that it follows.
      file.links = (int) real.get("nlink") - (disk.changes().follows(key) ? 1 : 0);
      byKey.put(key, file);
    }
    return Optional.of(file);
  }

  /** Leaves out what depends on the caller's umask, except that a private file stays so. */
  private int firstMode(RealPath name, int real) {
    int type = real & Inode.S_IFMT;
    if (name.area() == RealPath.Area.OUTSIDE && (real & OF_OTHERS) == 0) {
      return real;
    }
    return Optional.ofNullable(formerModes.get(name))
        .filter(former -> (former & Inode.S_IFMT) == type)
        .orElse(type | USUAL_PERMISSIONS | ((real & ALL_EXECUTE) == 0 ? 0 : ALL_EXECUTE));
  }

  private void name(Inode file, RealPath name) {
    byName.put(name, file);
    file.name = name;
  }

  // ---- each is called after the real change

  void linked(Inode file, RealPath name) {
    file.links++;
    name(file, name);
  }

  void deleted(RealPath name) {
    Inode file = byName.remove(name);
    if (file == null) {
      return;
    }
    formerModes.put(name, file.mode);
    if (--file.links == 0) {
      byKey.remove(file.key);
    } else {
      byName.forEach((other, each) -> file.name = each == file ? other : file.name);
    }
  }

  void renamed(RealPath from, RealPath to) {
    deleted(to);
    Inode file = byName.remove(from);
    formerModes.put(from, file.mode);
    name(file, to);
    if (file.isFolder()) {
      moveAll(byName, from, to);
      moveAll(earlier, from, to);
    }
  }

  private void moveAll(Map<RealPath, Inode> files, RealPath from, RealPath to) {
    for (RealPath name : List.copyOf(files.keySet())) {
      if (RealPath.isWithin(name.text(), from.text())) {
        Inode file = files.remove(name);
        formerModes.put(name, file.mode);
        file.name =
            new RealPath(to.area(), to.text() + name.text().substring(from.text().length()));
        files.put(file.name, file);
      }
    }
  }
}
