package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.net.HostNetwork;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files that describe the simulated machine. Each is written when a program looks for it. */
final class GeneratedFiles {
  static final String OWN_PROCESS = "/proc/self";
  static final String DESCRIPTORS = OWN_PROCESS + "/fd";

  /** The fields of {@code /proc/self/stat} that follow the session. */
  private static final int OTHER_STAT_FIELDS = 46;

  private interface Content {
    String of(LinuxProcess reader) throws IOException;
  }

  private static final Map<String, Content> FILES =
      Map.ofEntries(
          Map.entry("/etc/hostname", reader -> reader.kernel().name() + "\n"),
          fixed("/etc/nsswitch.conf", "passwd: files\ngroup: files\nhosts: files"),
          fixed("/etc/resolv.conf", ""),
          fixed("/etc/host.conf", ""),
          fixed("/etc/gai.conf", ""),
          fixed(
              "/etc/passwd",
              "root:x:0:0::/root:/bin/sh\nordeal:x:%s:%1$s::%2$s:/bin/sh"
                  .formatted(Kernel.USER, Mounts.HOME)),
          fixed("/etc/group", "root:x:0:\nordeal:x:" + Kernel.USER + ":"),
          fixed(
              "/proc/meminfo",
              "MemTotal: 8388608 kB\nMemFree: 4194304 kB\nMemAvailable: 4194304 kB"),
          fixed("/proc/loadavg", "0.00 0.00 0.00 1/1 1"),
          fixed("/proc/sys/net/core/somaxconn", "4096"),
          fixed("/proc/sys/vm/overcommit_memory", "1"),
          fixed("/proc/self/statm", "4096 4096 0 0 0 0 0"),
          Map.entry("/proc/self/stat", GeneratedFiles::status),
          Map.entry("/proc/self/maps", GeneratedFiles::maps),
          Map.entry("/sys/devices/system/cpu/online", GeneratedFiles::processors),
          Map.entry("/sys/devices/system/cpu/possible", GeneratedFiles::processors));

  private static final List<String> EMPTY_FOLDERS = List.of(DESCRIPTORS, "/dev/shm", "/run");

  private static final Map<String, String> LINKS =
      Map.of(
          "/dev/fd",
          DESCRIPTORS,
          "/dev/stdin",
          DESCRIPTORS + "/0",
          "/dev/stdout",
          DESCRIPTORS + "/1",
          "/dev/stderr",
          DESCRIPTORS + "/2");

  private final HostFiles files;
  private final Mounts mounts;
  private final HostNetwork network;
  private final Map<String, String> written = new HashMap<>();

  GeneratedFiles(HostFiles files, Mounts mounts, HostNetwork network) {
    this.network = network;
    this.files = files;
    this.mounts = mounts;
  }

  private static Map.Entry<String, Content> fixed(String path, String text) {
    return Map.entry(path, reader -> text + "\n");
  }

  static boolean has(String path) {
    return FILES.containsKey(path) || path.equals(HostNetwork.HOSTS);
  }

  /**
   * Brings the real file up to date, if the path is that of such a file or of a folder above one.
   */
  void prepare(LinuxProcess reader, String path) throws IOException {
    RealPath name = mounts.real(path);
    if (has(path)) {
      String text =
          Unsimulated.get(
              () ->
                  path.equals(HostNetwork.HOSTS)
                      ? network.hostsText()
                      : FILES.get(path).of(reader));
      if (!text.equals(written.put(path, text))) {
        replace(name, text);
      }
    } else if (files.find(name).isEmpty() && Unsimulated.get(() -> isFolder(path))) {
      Unsimulated.get(() -> Files.createDirectories(files.path(name)));
    }
  }

  private static boolean isFolder(String path) {
    return Stream.concat(FILES.keySet().stream(), EMPTY_FOLDERS.stream())
        .anyMatch(each -> RealPath.isWithin(each, path));
  }

  /** Another process may still read the old file. */
  private void replace(RealPath name, String text) throws IOException {
    Path file = files.path(name);
    Unsimulated.run(
        () -> {
          Files.createDirectories(file.getParent());
          Files.deleteIfExists(file);
          Files.writeString(file, text);
        });
    files.deleted(name);
  }

  /** Returns where a link in {@code /dev} or {@code /proc} leads; empty if the path is none. */
  Optional<String> link(LinuxProcess reader, String path) {
    if (path.equals("/proc/" + reader.id())) {
      return Optional.of(OWN_PROCESS);
    }
    Optional<Inode> file =
        switch (path) {
          case OWN_PROCESS + "/exe" -> reader.files().program();
          case OWN_PROCESS + "/cwd" -> Optional.of(reader.files().folder());
          default ->
              descriptor(path)
                  .flatMap(reader.descriptors()::find)
                  .filter(OpenFile.class::isInstance)
                  .map(open -> ((OpenFile) open).inode);
        };
    return file.filter(files::isNamed)
        .map(each -> mounts.seen(each.name))
        .or(() -> Optional.ofNullable(LINKS.get(path)));
  }

  /** Returns whether a path without a file may have one on a real machine. */
  boolean lacks(LinuxProcess reader, String path) {
    return link(reader, path).isEmpty() && descriptor(path).isEmpty();
  }

  /** Returns the number in a path such as {@code /proc/self/fd/2}. */
  static Optional<Integer> descriptor(String path) {
    return path.startsWith(DESCRIPTORS) && path.matches(DESCRIPTORS + "/\\d{1,9}")
        ? Optional.of(Integer.valueOf(Command.nameOf(path)))
        : Optional.empty();
  }

  private static String processors(LinuxProcess reader) {
    return "0-" + (reader.kernel().processors() - 1) + "\n";
  }

  private static String status(LinuxProcess reader) {
    return "%s (%s) R %s %s %s%s\n"
        .formatted(
            reader.id(),
            reader.name(),
            reader.parentId(),
            reader.group(),
            reader.session(),
            " 0".repeat(OTHER_STAT_FIELDS));
  }

  /** Shows only the stack, whose bounds glibc looks up here. */
  private static String maps(LinuxProcess reader) throws IOException {
    return Files.readAllLines(
            Path.of("/proc/" + reader.realId() + "/maps"), StandardCharsets.ISO_8859_1)
        .stream()
        .filter(line -> line.endsWith("[stack]"))
        .collect(Collectors.joining("\n", "", "\n"));
  }
}
