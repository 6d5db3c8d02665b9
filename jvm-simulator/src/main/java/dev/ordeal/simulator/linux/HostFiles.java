package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.net.HostNetwork;
import dev.ordeal.simulator.process.HostDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The files of a host, which outlive its Linux programs. */
public final class HostFiles {
  private static final int FIRST_PROCESS = 100;
  private static final int FIRST_INODE = 2;

  private final HostDisk disk;

  /** Has all files that are in no {@link Layer}. */
  private final InodeTable own;

  private final SortedSet<Path> binaries = new TreeSet<>();
  private final ProcessIds ids = new ProcessIds(FIRST_PROCESS);
  private Optional<ContainerFiles> container = Optional.empty();
  private int layers;
  private int boots;

  /** Begins without any knowledge of the files. */
  public HostFiles(HostDisk disk) {
    this.disk = disk;
    own = new InodeTable(disk, Optional.empty(), FIRST_INODE);
    own.setOwner(Owner.ORDINARY);
  }

  /** Lets later programs start as root, who then owns the files, or no longer. */
  public void setRoot(boolean isRoot) {
    own.setOwner(isRoot ? Owner.ROOT : Owner.ORDINARY);
  }

  /** Returns who owns the files that no program has created. */
  Owner owner() {
    return own.owner();
  }

  /** Lets later programs run in a new container. */
  public void setContainer(Container settings, HostNetwork network) throws IOException {
    setRoot(true);
    ContainerFiles next = new ContainerFiles(this, new ContainerMounts(this, settings, network));
    container = Optional.of(next);
    next.create();
  }

  /** Returns the files of its container, if it has one. */
  public Optional<ContainerFiles> container() {
    return container;
  }

  /** Call it at a power failure. A store may trust unsynced data while the boot id is the same. */
  public void countBoot() {
    boots++;
  }

  int boots() {
    return boots;
  }

  /** Counts the layers that lie on its disk. */
  int nextLayer() {
    return ++layers;
  }

  private List<Layer> layers() {
    return container.map(files -> files.mounts().layers()).orElse(List.of());
  }

  /** Returns the table that knows a name. */
  InodeTable table(RealPath name) {
    if (name.isInLayer()) {
      for (Layer layer : layers()) {
        if (RealPath.isWithin(name.text(), layer.top().text())) {
          return layer.inodes();
        }
      }
    }
    return own;
  }

  HostDisk disk() {
    return disk;
  }

  /**
   * Lets a folder of the disk begin with the files of a real one, which must never change. Call it
   * before any program starts.
   */
  public void prepare(String folder, Path original) throws IOException {
    prepared()
        .add(original, new RealPath(RealPath.Area.DISK, "./" + folder))
        .forEach((name, mode) -> own.expect(name, new Permissions(mode, owner())));
  }

  /** Copies all those files, for others than Linux programs to see. */
  public void copyPrepared() throws IOException {
    own.copyPrepared(new RealPath(RealPath.Area.DISK, "."));
  }

  /**
   * Returns the ids for a program. Except in a container they count on, since files may hold
   * earlier ones.
   */
  ProcessIds ids() {
    return container
        .map(files -> ProcessIds.inContainer(files.mounts().settings().init()))
        .orElse(ids);
  }

  PreparedFiles prepared() {
    return own.prepared();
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
    return own.inputs().map(this::path).sorted().toList();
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

  /** Begins a use of the files, during which no fault changes them. */
  void acquire() {
    own.acquire();
    layers().forEach(layer -> layer.inodes().acquire());
  }

  void release() {
    own.release();
    layers().forEach(layer -> layer.inodes().release());
  }

  /** Empties what is in memory, unless another program runs. Returns the program's mounts. */
  Mounts programStarted(Command command) throws IOException {
    boolean isAlone = !own.isInUse();
    acquire();
    if (isAlone) {
      Unsimulated.get(() -> RealFolders.delete(path(machineFolder())));
    }
    if (container.isPresent()) {
      return Unsimulated.get(container.get()::start);
    }
    Unsimulated.get(() -> Files.createDirectories(disk.directory().resolve(Command.TEMPORARY)));
    Mounts mounts = MachineMounts.of(this, command);
    if (owner().equals(Owner.ROOT)) {
      Stream.of("/tmp", "/dev/shm")
          .forEach(path -> own.expect(mounts.real(path), Permissions.PUBLIC_FOLDER));
    }
    return mounts;
  }

  /** What the program has written to another host's disk must not be lost with that host. */
  void programEnded() {
    release();
    layers().stream()
        .filter(layer -> layer.inodes().disk() != disk && layer.isWritten())
        .forEach(Layer::sync);
  }

  /**
   * Call it before a power failure, which must not change files under the programs of others.
   * Returns whether that spares any.
   */
  public boolean spareSharedVolumes() {
    List<Layer> spared =
        layers().stream()
            .filter(layer ->
                (layer.inodes().disk() != disk || layer.inodes().isInUse()) && layer.isWritten())
            .toList();
    spared.forEach(Layer::sync);
    return !spared.isEmpty();
  }

  /** Returns the real paths of its volumes that other hosts mount too. */
  public List<Path> sharedVolumes() {
    return container.stream()
        .flatMap(files -> files.settings().mounts().stream())
        .flatMap(mount ->
            mount instanceof Mount.OfVolume given && given.volume().isShared()
                ? given.volume().layer().stream()
                : Stream.empty())
        .map(layer -> path(layer.top()))
        .toList();
  }

  Path path(RealPath name) {
    return Unsimulated.get(() -> name.toPath(disk.directory()));
  }

  /** Returns the number for an inode that has no real file on the disk. */
  long nextNumber() {
    return own.nextNumber();
  }

  /** Returns whether a file still has its {@link Inode#name}. */
  boolean isNamed(Inode file) {
    return table(file.name).known(file.name).equals(Optional.of(file));
  }

  /** Returns the folder of a file that has a name; empty for a root. */
  Optional<Inode> folderOf(Inode file) {
    return table(file.name).known(file.name.parent());
  }

  Optional<Inode> find(RealPath name) throws IOException {
    return table(name).find(name);
  }

  /** Puts a file of an image or of the user on the disk, so that it can be changed. */
  void copyUp(Inode file) throws IOException {
    table(file.name).copyUp(file);
  }

  /** Returns the text of a symbolic link. */
  String target(Inode link) throws IOException {
    if (link.target.isEmpty()) {
      link.target =
          Optional.of(
              Unsimulated.get(() -> RealPath.textOf(Files.readSymbolicLink(path(link.content())))));
    }
    return link.target.get();
  }
}
