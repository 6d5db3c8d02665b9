package dev.ordeal.environments;

import dev.ordeal.history.text.Sha256;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The file beside a simulated node's log that lists its programs and libraries, as sha256sum does.
 */
public final class BinaryHashes {
  private static final String FILE = "binaries.sha256";
  private static final String SEPARATOR = "  ";

  /** A search stores many runs of the same large files. */
  private static final Map<Version, String> KNOWN = new ConcurrentHashMap<>();

  private record Version(Path file, long size, Object changed) {}

  private BinaryHashes() {}

  /** Writes the file into a node's folder of logs, unless there are no binaries. */
  public static void write(List<Path> binaries, Path folder) throws IOException {
    List<String> lines = new ArrayList<>();
    for (Path file : binaries) {
      if (Files.isReadable(file)) {
        lines.add(hash(file) + SEPARATOR + file);
      }
    }
    if (!lines.isEmpty()) {
      Files.write(folder.resolve(FILE), lines);
    }
  }

  /** The same for a node that has run an image. */
  public static void writeImage(String name, String digest, Path folder) throws IOException {
    Files.write(
        folder.resolve(FILE),
        List.of(digest.substring(digest.indexOf(':') + 1) + SEPARATOR + "image " + name));
  }

  private static String hash(Path file) throws IOException {
    Version version = new Version(file, Files.size(file), Files.getAttribute(file, "unix:ctime"));
    if (!KNOWN.containsKey(version)) {
      try (DigestInputStream in =
          new DigestInputStream(Files.newInputStream(file), Sha256.begin())) {
        in.transferTo(OutputStream.nullOutputStream());
        KNOWN.put(version, HexFormat.of().formatHex(in.getMessageDigest().digest()));
      }
    }
    return KNOWN.get(version);
  }

  /**
   * Returns the binaries of a run that an earlier one had in another version; each argument is a
   * folder of nodes.
   */
  public static List<String> changed(Path earlier, Path now) throws IOException {
    Map<String, String> before = read(earlier);
    Set<String> names =
        before.keySet().stream().map(BinaryHashes::withoutVersion).collect(Collectors.toSet());
    return read(now).entrySet().stream()
        .filter(each ->
            names.contains(withoutVersion(each.getKey())) && !before.containsValue(each.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns whether any node in a folder of nodes has run a Linux program. */
  public static boolean exist(Path nodes) throws IOException {
    return !read(nodes).isEmpty();
  }

  private static String withoutVersion(String path) {
    return path.replaceAll(".*/|[\\d.]", "");
  }

  /** Returns the hash for each path. */
  private static Map<String, String> read(Path nodes) throws IOException {
    Map<String, String> hashes = new TreeMap<>();
    if (Files.isDirectory(nodes)) {
      try (Stream<Path> folders = Files.list(nodes)) {
        for (Path file : folders.map(node -> node.resolve(FILE)).filter(Files::exists).toList()) {
          Files.readAllLines(file).stream()
              .map(line -> line.split(SEPARATOR, 2))
              .filter(words -> words.length == 2)
              .forEach(words -> hashes.put(words[1], words[0]));
        }
      }
    }
    return hashes;
  }
}
