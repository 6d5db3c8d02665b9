package dev.ordeal.simulator.linux;

import dev.ordeal.simulator.linux.ptrace.Struct;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;

/**
 * A path of the real machine that leads through no link.
 *
 * @param text absolute, or relative to the host's folder, which the real processes never leave
 */
record RealPath(Area area, String text) {
  /** Says what programs may do with a file. */
  enum Area {
    /** On the host's disk. */
    DISK,
    /** In {@code /dev/shm} or {@code /run}, which are empty at each start. */
    MEMORY,
    /** Written by the simulator, such as {@code /etc/hosts}; read-only. */
    GENERATED,
    /** Any other file of the real machine; read-only. */
    OUTSIDE
  }

  boolean isWritable() {
    return area == Area.DISK || area == Area.MEMORY;
  }

  /** Returns whether it is in a {@link Layer}, whose paths all hosts can use. */
  boolean isInLayer() {
    return isOnDisk() && text.startsWith("/");
  }

  boolean isOnDisk() {
    return area == Area.DISK;
  }

  RealPath child(String name) {
    return new RealPath(area, text + "/" + name);
  }

  RealPath parent() {
    return new RealPath(area, text.substring(0, Math.max(0, text.lastIndexOf('/'))));
  }

  /** Returns its name after a folder above it has moved. */
  RealPath moved(RealPath from, RealPath to) {
    return new RealPath(to.area, to.text + text.substring(from.text.length()));
  }

  String fileName() {
    return Struct.printable(Command.nameOf(text));
  }

  /** Returns whether a path is a folder or lies below it. */
  static boolean isWithin(String path, String folder) {
    return path.startsWith(folder)
        && (path.length() == folder.length() || path.charAt(folder.length()) == '/');
  }

  /** Returns it for the JDK, whose own conversion from text depends on the caller's locale. */
  Path toPath(Path hostFolder) {
    if (isAscii(text)) {
      return hostFolder.resolve(text).normalize();
    }
    String escaped =
        HexFormat.of().withPrefix("%").formatHex(Struct.encode(text)).replace("%2f", "/");
    return Path.of(URI.create((text.startsWith("/") ? "file://" : hostFolder.toUri()) + escaped))
        .normalize();
  }

  /** Converts in the other direction. */
  static String textOf(Path path) {
    if (isAscii(path.toString()) && path.toString().indexOf('?') < 0) {
      return path.toString();
    }
    String escaped = Path.of("/").resolve(path).toUri().getRawPath().replaceFirst("/$", "");
    String bytes = URLDecoder.decode(escaped.replace("+", "%2b"), StandardCharsets.ISO_8859_1);
    String absolute = Struct.decode(bytes.getBytes(StandardCharsets.ISO_8859_1));
    return path.isAbsolute() ? absolute : absolute.substring(1);
  }

  private static boolean isAscii(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) > Byte.MAX_VALUE) {
        return false;
      }
    }
    return true;
  }
}
