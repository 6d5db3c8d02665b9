package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.net.HostNetwork;
import dev.ordeal.simulator.net.NameServer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Builds the mounts of a container, and the layers behind them. */
final class ContainerMounts {
  private static final String SHARED_MEMORY = "/dev/shm";

  /** Each layer has so many bits for its inodes, and each host for its layers. */
  private static final int INODE_BITS = 24;

  private static final int LAYER_BITS = 12;
  private static final int HOST_MASK = 0xffff;

  private final HostFiles files;
  private final Container settings;
  private final HostNetwork network;
  private final List<Layer> layers = new ArrayList<>();
  private final Map<RealPath, Permissions> inMemory = new LinkedHashMap<>();
  private final Set<RealPath> sockets = new LinkedHashSet<>();

  /** The single files in memory, with their contents at each start. */
  private final Map<RealPath, Supplier<String>> texts = new LinkedHashMap<>();

  private final Map<RealPath, Consumer<String>> lineReaders = new LinkedHashMap<>();
  private final Map<RealPath, Owner> hostFolders = new LinkedHashMap<>();
  private final List<String> notes = new ArrayList<>();
  private final Layer root;
  private Mounts table;

  ContainerMounts(HostFiles files, Container settings, HostNetwork network) throws IOException {
    this.files = files;
    this.settings = settings;
    this.network = network;
    RealPath top = onDisk(ContainerFiles.ROOT_FOLDER);
    root =
        newLayer(
            top,
            Unsimulated.get(() -> LowerFiles.ofImage(top, settings.image(), "/")),
            files.nextLayer());
    Unsimulated.get(root::erase);
    layers.add(root);
  }

  Container settings() {
    return settings;
  }

  String hostName() {
    return settings.hostName().orElse(network.name());
  }

  /** Returns how its mounts differ from Docker's. */
  List<String> notes() {
    return notes;
  }

  List<Layer> layers() {
    return layers;
  }

  Mounts table() {
    return table;
  }

  private RealPath onDisk(String name) {
    return new RealPath(RealPath.Area.DISK, RealPath.textOf(files.disk().directory())).child(name);
  }

  /** The numbers of its inodes differ from those of all other layers, on any host. */
  private Layer newLayer(RealPath top, Optional<LowerFiles> lower, int number) {
    long host = ByteBuffer.wrap(network.address().getAddress()).getInt() & HOST_MASK;
    return new Layer(
        top, new InodeTable(files.disk(), lower, ((host << LAYER_BITS) + number) << INODE_BITS));
  }

  /** Mounts everything, and creates the names for that. Call it while the files are acquired. */
  void mountAll(ContainerFiles paths) throws IOException {
    table = new Mounts(files.machineFolder(), root.top(), settings.readOnly());
    inMemory.clear();
    texts.clear();
    Inode top = files.find(root.top()).orElseThrow();
    for (String name : List.of("proc", "sys", "dev")) {
      paths.makeFolder(top, root.top().child(name));
    }
    paths.addEngineFiles();
    inMemory.put(table.addInMemory(SHARED_MEMORY), Permissions.PUBLIC_FOLDER);
    Owner user = paths.accountOrRoot(settings.user());
    for (Mount mount :
        settings.mounts().stream()
            .sorted(Comparator.comparingInt(each -> each.path().length()))
            .toList()) {
      mount(mount, paths, user);
    }
    addNameFile(paths, "/etc/hostname", () -> hostName() + "\n");
    addNameFile(paths, "/etc/hosts", this::hostsText);
    addNameFile(
        paths,
        "/etc/resolv.conf",
        () -> "nameserver %s\noptions ndots:0\n".formatted(NameServer.ADDRESS));
  }

  /** Docker lists the full name first, and then its first label. */
  private String ownNames() {
    String full = hostName() + settings.options().domainName().map("."::concat).orElse("");
    return full.contains(".") ? full + " " + full.substring(0, full.indexOf('.')) : full;
  }

  /** Names the gap of the simulation that may be why nobody listens on a socket's file. */
  Optional<String> gapAt(Inode socket) {
    if (sockets.contains(socket.name)) {
      return Optional.of("has nothing behind " + table.seen(socket.name));
    }
    return socket.name.isInLayer()
            && files.sharedVolumes().stream().anyMatch(files.path(socket.name)::startsWith)
        ? Optional.of("connects no Unix sockets between containers")
        : Optional.empty();
  }

  private String hostsText() {
    return "127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\n%s%s\t%s\n"
        .formatted(
            network.names().extraHostsText(), network.address().getHostAddress(), ownNames());
  }

  /** Its text is made at each start, since the container may have another address then. */
  private void addNameFile(ContainerFiles paths, String path, Supplier<String> text)
      throws IOException {
    String seen = paths.resolve(path);
    if (!table.isTop(seen)) {
      paths.makeMountPoint(seen, false);
      texts.put(table.addInMemory(seen), text);
    }
  }

  private void mount(Mount mount, ContainerFiles paths, Owner user) throws IOException {
    String seen = paths.resolve(mount.path());
    if (seen.equals("/")) {
      throw new IOException(
          "nothing can be mounted at " + mount.path() + "; name a path below the root");
    }
    switch (mount) {
      case Mount.OfVolume given -> {
        Optional<Path> unmounted =
            given.volume().source().filter(any -> given.volume().layer().isEmpty());
        if (!given.readOnly()
            && unmounted.isPresent()
            && LowerFiles.changesUser(unmounted.get(), user)) {
          notes.add(
              "unlike on Docker for Linux, your files at %s belong to the container's user"
                  .formatted(seen));
        }
        attach(paths, seen, layerOf(given.volume(), seen, user), given.readOnly());
      }
      case Mount.HostFolder given -> {
        RealPath folder = new RealPath(RealPath.Area.DISK, "./" + given.name());
        paths.makeMountPoint(seen, true);
        table.add(seen, folder, AttributeCalls.DEVICE, false);
        hostFolders.put(folder, user);
      }
      case Mount.Lines given -> {
        paths.makeMountPoint(seen, false);
        RealPath name = table.addInMemory(seen);
        texts.put(name, () -> "");
        lineReaders.put(name, given.reader());
      }
      case Mount.Tmpfs given -> {
        paths.makeMountPoint(seen, true);
        inMemory.put(
            table.addInMemory(seen),
            new Permissions(Inode.S_IFDIR | (given.mode() & Inode.PERMISSIONS), given.owner()));
      }
      default -> {
        paths.makeMountPoint(seen, false);
        RealPath name = table.addInMemory(seen);
        texts.put(name, () -> "");
        sockets.add(name);
      }
    }
  }

  private void attach(ContainerFiles paths, String seen, Layer layer, boolean readOnly)
      throws IOException {
    if (!layers.contains(layer)) {
      layers.add(layer);
      layer.inodes().acquire();
    }
    paths.makeMountPoint(seen, files.find(layer.top()).orElseThrow().isFolder());
    table.add(seen, layer.top(), AttributeCalls.MEMORY_DEVICE + layers.indexOf(layer), readOnly);
  }

  private Layer layerOf(Volume volume, String seen, Owner user) throws IOException {
    Layer layer;
    if (volume.layer().isPresent()) {
      layer = volume.layer().get();
      if (volume.source().isEmpty()) {
        layer.fillIfEmpty(LowerFiles.ofImage(layer.top(), settings.image(), seen));
      }
    } else {
      int number = files.nextLayer();
      // The volume's own name may hold that of the project's folder, which no trace may show.
      RealPath top =
          onDisk(ContainerFiles.VOLUMES_FOLDER)
              .child(String.valueOf(number))
              .child(Command.nameOf(seen));
      layer =
          newLayer(
              top,
              volume.source().isPresent()
                  ? LowerFiles.ofUser(top, volume.source().get(), user)
                  : LowerFiles.ofImage(top, settings.image(), seen),
              number);
      layer.erase();
    }
    volume.mounted(files, layer);
    return layer;
  }

  /** Creates what is in memory, for a program that starts. */
  void start() throws IOException {
    for (Map.Entry<RealPath, Permissions> folder : inMemory.entrySet()) {
      Files.createDirectories(files.path(folder.getKey()));
      files.table(folder.getKey()).expect(folder.getKey(), folder.getValue());
    }
    for (Mounts.Entry mount : table.listed()) {
      RealPath folder =
          table.real(PathResolver.parent(mount.seen().isEmpty() ? "/" : mount.seen()));
      if (folder.area() == RealPath.Area.MEMORY
          && !folder.isInLayer()
          && mount.real().isInLayer()) {
        Files.createDirectories(files.path(folder.child(Command.nameOf(mount.seen()))));
      }
    }
    for (Map.Entry<RealPath, Supplier<String>> file : texts.entrySet()) {
      Files.createDirectories(files.path(file.getKey().parent()));
      Files.writeString(files.path(file.getKey()), file.getValue().get());
    }
    for (Map.Entry<RealPath, Consumer<String>> sink : lineReaders.entrySet()) {
      Inode file = files.find(sink.getKey()).orElseThrow();
      file.lineReader = Optional.of(sink.getValue());
      file.mode = Inode.S_IFREG | 0666;
    }
    for (RealPath socket : sockets) {
      files.find(socket).orElseThrow().mode = Description.S_IFSOCK | 0666;
    }
    for (Map.Entry<RealPath, Owner> folder : hostFolders.entrySet()) {
      handOver(folder.getKey(), folder.getValue());
    }
  }

  /** Gives a folder, and what the harness has put into it, to a user other than root. */
  private void handOver(RealPath name, Owner user) throws IOException {
    Files.createDirectories(files.path(name));
    if (!user.equals(Owner.ROOT)) {
      Inode folder = files.find(name).orElseThrow();
      folder.owner = user;
      for (String entry : files.table(name).names(folder)) {
        files.find(name.child(entry)).ifPresent(file -> file.owner = user);
      }
    }
  }

  /** Erases the root and the volumes that no other host mounts; returns the number of files. */
  int erase() throws IOException {
    int count = root.erase();
    for (Mount mount : settings.mounts()) {
      if (mount instanceof Mount.OfVolume given && !given.volume().isShared()) {
        count += given.volume().layer().orElseThrow().erase();
      }
    }
    return count;
  }
}
