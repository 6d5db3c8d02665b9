package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.process.HostDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What Linux programs know of some real files. While one runs, all changes go through the
 * simulator, so each real file is looked at only once.
 */
final class InodeTable {
  private final HostDisk disk;
  private final PreparedFiles prepared;

  private final Map<RealPath, Inode> byName = new LinkedHashMap<>();
  private final Map<Object, Inode> byKey = new HashMap<>();

  /** Those of earlier programs. A fault may have changed the real files since. */
  private final Map<RealPath, Inode> earlier = new LinkedHashMap<>();

  /** Those of files that are not read yet, or that are gone and a power failure may bring back. */
  private final Map<RealPath, Permissions> expected = new HashMap<>();

  /** Names of the real machine that do not exist. Each start of a program tries many. */
  private final Set<RealPath> missing = new HashSet<>();

  private Owner owner = Owner.ROOT;
  private Optional<LowerFiles> lower;
  private long nextNumber;
  private int users;

  InodeTable(HostDisk disk, Optional<LowerFiles> lower, long firstNumber) {
    this.disk = disk;
    this.lower = lower;
    nextNumber = firstNumber;
    prepared = new PreparedFiles(disk);
  }

  HostDisk disk() {
    return disk;
  }

  PreparedFiles prepared() {
    return prepared;
  }

  boolean hasLower() {
    return lower.isPresent();
  }

  /** Call it only before the real files are erased. */
  void setLower(LowerFiles files) {
    lower = Optional.of(files);
  }

  /** Sets the owner of the files that no program has created. */
  void setOwner(Owner next) {
    expected.replaceAll(
        (name, old) -> old.owner().equals(owner) ? new Permissions(old.mode(), next) : old);
    Stream.concat(earlier.values().stream(), byName.values().stream())
        .filter(file -> file.owner.equals(owner))
        .forEach(file -> file.owner = next);
    owner = next;
  }

  Owner owner() {
    return owner;
  }

  /** Sets what a file will have when it is first found. */
  void expect(RealPath name, Permissions permissions) {
    expected.put(name, permissions);
  }

  /** Returns the regular files of the real machine that were looked for, even in vain. */
  Stream<RealPath> inputs() {
    return Stream.concat(
        byName.keySet().stream()
            .filter(name -> name.area() == RealPath.Area.OUTSIDE && byName.get(name).isRegular()),
        missing.stream());
  }

  /** Begins a use. If there is no other one, the real files are looked at anew. */
  void acquire() {
    if (users++ == 0) {
      missing.clear();
      byName.keySet().removeIf(name -> !name.isOnDisk());
      earlier.putAll(byName);
      byName.clear();
      byKey.clear();
    }
  }

  void release() {
    users--;
  }

  boolean isInUse() {
    return users > 0;
  }

  /** Forgets all changes, after the real files were erased. */
  void clear() {
    byName.clear();
    byKey.clear();
    earlier.clear();
    expected.clear();
    lower.ifPresent(LowerFiles::restore);
  }

  /** What a table knows beyond the real files. */
  record Saved(List<Inode> files, Optional<LowerFiles.Saved> lower) {}

  Saved save() {
    return new Saved(
        Stream.concat(earlier.entrySet().stream(), byName.entrySet().stream())
            .map(each -> each.getValue().copy(each.getValue().number, each.getKey()))
            .toList(),
        lower.map(LowerFiles::save));
  }

  /** Takes over what another table has saved, after its real files were copied here. */
  void restore(Saved saved, UnaryOperator<RealPath> ownName) {
    clear();
    for (Inode file : saved.files()) {
      RealPath name = ownName.apply(file.name);
      earlier.put(name, file.copy(nextNumber++, name));
    }
    saved.lower().ifPresent(names -> lower.orElseThrow().restore(names, ownName));
  }

  List<Path> lowerInputs() {
    return lower.map(LowerFiles::inputs).orElse(List.of());
  }

  private Path path(RealPath name) {
    return name.toPath(disk.directory());
  }

  long nextNumber() {
    return nextNumber++;
  }

  /** Returns a file that has been found before. */
  Optional<Inode> known(RealPath name) {
    return Optional.ofNullable(byName.get(name));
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
    if (before.filter(file -> file.original.isPresent()).isPresent()) {
      return before;
    }
    Optional<LowerFiles.Original> original =
        lower.isEmpty() ? Optional.empty() : lower.get().find(name);
    if (original.isEmpty()) {
      return readReal(name, before);
    }
    Inode file = new Inode(name, nextNumber++, name);
    original.get().permissions().giveTo(file);
    file.original = Optional.of(original.get().path());
    file.size = file.isFolder() ? Inode.BLOCK_BYTES : original.get().size();
    file.stamps = Stamps.all(original.get().changedNanos().orElse(disk.times().lastChange(name)));
    return Optional.of(file);
  }

  private Optional<Inode> readReal(RealPath name, Optional<Inode> last) throws IOException {
    Optional<PreparedFiles.Waiting> copied = prepared.copy(name);
    copied.ifPresent(file -> expect(name, new Permissions(file.mode(), owner)));
    Path path = path(name);
    if (Tracing.isKnownToLack(path) || !Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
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
    Optional<Inode> before = last.filter(old -> type == old.realType());
    long number =
        before
            .map(old -> old.number)
            .or(() -> copied.map(PreparedFiles.Waiting::number))
            .orElseGet(() -> nextNumber++);
    Inode file = new Inode(key, number, name);
    before.map(Permissions::of).orElse(firstPermissions(name, mode)).giveTo(file);
    file.size = file.isFolder() ? Inode.BLOCK_BYTES : (long) real.get("size");
    file.reserved =
        before
            .map(old -> file.size < old.size ? Math.min(old.reserved, file.size) : old.reserved)
            .orElse(0L);
    file.stamps =
        showsRealTime(name)
            ? Stamps.all(
                Files.getLastModifiedTime(path, LinkOption.NOFOLLOW_LINKS).to(TimeUnit.NANOSECONDS))
            : before.map(old -> old.stamps).orElse(Stamps.all(disk.times().lastChange(key)));
    if (name.isWritable() && !file.isFolder()) {
      // The disk has a name of its own for each file that it follows.
      file.links = (int) real.get("nlink") - (disk.changes().follows(key) ? 1 : 0);
      byKey.put(key, file);
    }
    return Optional.of(file);
  }

  /**
   * Python compiles a module at every start unless its source has the time that the .pyc file
   * names. Other real times stay hidden, because they differ between machines.
   */
  private static boolean showsRealTime(RealPath name) {
    return name.area() == RealPath.Area.OUTSIDE && name.text().endsWith(".py");
  }

  /** A private file of the real machine stays so, and a device stays open to all. */
  private Permissions firstPermissions(RealPath name, int real) {
    int type = real & Inode.S_IFMT;
    if (name.area() == RealPath.Area.OUTSIDE
        && (Permissions.isPrivate(real) || type == Inode.S_IFCHR)) {
      return new Permissions(real, owner);
    }
    return Optional.ofNullable(expected.get(name))
        .filter(former -> (former.mode() & Inode.S_IFMT) == type)
        .orElse(new Permissions(Permissions.usualMode(real), owner));
  }

  /** Returns the sorted names that a folder may have, except for prepared files. */
  List<String> names(Inode folder) throws IOException {
    SortedSet<String> all = new TreeSet<>(lowerNames(folder));
    if (folder.original.isEmpty()) {
      all.addAll(Unsimulated.get(() -> RealFolders.names(path(folder.name))));
    }
    return List.copyOf(all);
  }

  private List<String> lowerNames(Inode folder) throws IOException {
    return lower.isEmpty() ? List.of() : Unsimulated.get(() -> lower.get().names(folder.name));
  }

  /** Returns the entries of a folder that have names of its lower files. */
  List<Inode> lowerEntries(Inode folder) throws IOException {
    List<Inode> all = new ArrayList<>();
    for (String name : folder.isFolder() ? lowerNames(folder) : List.<String>of()) {
      find(folder.name.child(name)).ifPresent(all::add);
    }
    return all;
  }

  /** Puts a lower file on the disk, as if it had always been there. */
  void copyUp(Inode file) throws IOException {
    if (file.original.isPresent()) {
      Optional<Inode> folder = known(file.name.parent());
      if (folder.isPresent()) {
        copyUp(folder.get());
      }
      Unsimulated.run(() -> copy(file));
    }
  }

  private void copy(Inode file) throws IOException {
    Path path = path(file.name);
    Files.copy(path(file.content()), path, LinkOption.NOFOLLOW_LINKS);
    if (!file.isLink()) {
      Files.setAttribute(path, "unix:mode", Inode.realPermissions(file.mode));
    }
    disk.keepAsItIs(path);
    disk.damage().spare(path);
    lower.orElseThrow().copied(file.name);
    file.original = Optional.empty();
    file.key = Files.getAttribute(path, "fileKey", LinkOption.NOFOLLOW_LINKS);
    if (!file.isFolder()) {
      byKey.put(file.key, file);
    }
  }

  /** Copies a file and all below it, before the real kernel moves or deletes it. */
  void copyTree(Inode top) throws IOException {
    copyUp(top);
    copyPrepared(top.name);
    for (Inode each : lowerEntries(top)) {
      copyTree(each);
    }
  }

  void copyPrepared(RealPath folder) throws IOException {
    for (String name : prepared.below(folder).keySet()) {
      find(folder.child(name));
    }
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
    expected.put(name, Permissions.of(file));
    if (--file.links == 0) {
      byKey.remove(file.key);
    } else {
      byName.forEach((other, each) -> file.name = each == file ? other : file.name);
    }
  }

  void renamed(RealPath from, RealPath to) {
    deleted(to);
    Inode file = byName.remove(from);
    expected.put(from, Permissions.of(file));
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
        expected.put(name, Permissions.of(file));
        file.name = name.moved(from, to);
        files.put(file.name, file);
      }
    }
  }
}
