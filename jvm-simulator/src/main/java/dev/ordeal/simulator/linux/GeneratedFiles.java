package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.GeneratedFile.Tree;
import dev.ordeal.simulator.net.NameServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The files that describe the simulated machine. Each is written when a program looks for it. */
final class GeneratedFiles {
  /** Those that replace files of the real machine. */
  static final List<String> IN_ETC =
      List.of(
          "/etc/hosts",
          "/etc/hostname",
          "/etc/nsswitch.conf",
          "/etc/resolv.conf",
          "/etc/host.conf",
          "/etc/gai.conf",
          "/etc/passwd",
          "/etc/group");

  private final HostKernel kernel;
  private final HostFiles files;
  private final Mounts mounts;

  private final Map<String, String> written = new HashMap<>();

  GeneratedFiles(HostKernel kernel, HostFiles files, Mounts mounts) {
    this.kernel = kernel;
    this.files = files;
    this.mounts = mounts;
  }

  private Tree root(Task reader) {
    MachineViews machine = new MachineViews(kernel, files.boots());
    return new Tree()
        .folder("etc", this::settings)
        .folder("dev", () -> kernel.terminals().addTo(devices()))
        .folder("sys", machine::sys)
        .folder(
            "proc", () -> new ProcessViews(kernel, files, mounts).addTo(machine.proc(), reader));
  }

  private Tree settings() {
    return new Tree()
        .text("hosts", kernel.network()::hostsText)
        .line("hostname", kernel.name())
        .line("nsswitch.conf", "passwd: files\ngroup: files\nhosts: files dns")
        .line("resolv.conf", "nameserver " + NameServer.ADDRESS)
        .line("host.conf", "")
        .line("gai.conf", "")
        .line(
            "passwd",
            "root:x:0:0::/root:/bin/sh\nordeal:x:%s:%1$s::%2$s:/bin/sh"
                .formatted(Kernel.USER, Mounts.HOME))
        .line("group", "root:x:0:\nordeal:x:" + Kernel.USER + ":");
  }

  private static Tree devices() {
    Tree dev =
        new Tree()
            .add("shm", new GeneratedFile.Mounted(Inode.S_IFDIR))
            .add("fd", new GeneratedFile.Link("/proc/self/fd"))
            .add("stdin", new GeneratedFile.Link("/proc/self/fd/0"))
            .add("stdout", new GeneratedFile.Link("/proc/self/fd/1"))
            .add("stderr", new GeneratedFile.Link("/proc/self/fd/2"));
    Device.NAMES.forEach(
        path -> dev.add(Command.nameOf(path), new GeneratedFile.Mounted(Inode.S_IFCHR)));
    return dev;
  }

  /** Returns what an absolute path without links and dots stands for. */
  Optional<GeneratedFile> find(Task reader, String path) {
    if (path.equals("/proc/1")
        && files.container().isPresent()
        && kernel.firstProcess() != LinuxProcess.INIT) {
      // Scripts print through the descriptors of Docker's init, which are those of its child.
      return Optional.of(new GeneratedFile.Link(String.valueOf(kernel.firstProcess())));
    }
    Optional<GeneratedFile> found = Optional.of(new GeneratedFile.Folder(root(reader)::entries));
    for (String name : path.substring(1).split("/", -1)) {
      found =
          found.map(each ->
              each instanceof GeneratedFile.Folder folder
                  ? folder.entries().get().get(name)
                  : null);
    }
    return found;
  }

  /** Brings the real file or folder for a path up to date, and returns it; empty for a link. */
  Optional<Inode> write(String path, GeneratedFile file) throws IOException {
    RealPath name = mounts.real(path);
    if (file instanceof GeneratedFile.Driver driver) {
      return Optional.of(driver.inode());
    }
    if (file instanceof GeneratedFile.Text generated) {
      String text = Unsimulated.get(generated.content()::text);
      if (!text.equals(written.put(path, text))) {
        replace(name, text);
      }
      return owned(path, files.find(name));
    }
    return file instanceof GeneratedFile.Folder ? owned(path, makeFolder(name)) : Optional.empty();
  }

  /** Gives the files of a process to its user, whom {@code ps} learns from them. */
  private Optional<Inode> owned(String path, Optional<Inode> file) {
    for (LinuxProcess process : kernel.processes()) {
      if (RealPath.isWithin(path, "/proc/" + process.id())) {
        file.ifPresent(found -> found.owner = process.credentials().effective());
      }
    }
    return file;
  }

  Optional<Inode> makeFolder(RealPath name) throws IOException {
    if (files.find(name).isEmpty()) {
      Unsimulated.get(() -> Files.createDirectories(files.path(name)));
    }
    return files.find(name);
  }

  /** Another process may still read the old file. */
  private void replace(RealPath name, String text) throws IOException {
    Path file = files.path(name);
    Unsimulated.run(() -> {
      Files.createDirectories(file.getParent());
      Files.deleteIfExists(file);
      Files.writeString(file, text, StandardCharsets.ISO_8859_1);
    });
    files.table(name).deleted(name);
  }

  /**
   * Returns whether a real machine may have a file that is missing, unlike a process that is gone.
   * Many tools ask for SELinux, and none needs it.
   */
  static boolean mayBeGap(String path) {
    return !path.matches("/proc/(\\d+/(task|fd|fdinfo)/)?\\d+|/dev/pts/\\d+|/sys/fs/selinux");
  }
}
