package dev.ordeal.environments.simulated.image;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.simulator.linux.ImageFiles;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.ArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * Applies the layers of an image to a folder. It resolves the image's symbolic links itself, so no
 * write follows one to a file of this machine. Paths are absolute in the image, and the root is the
 * empty text.
 */
final class LayerUnpacker {
  private static final String WHITEOUT = ".wh.";
  private static final String OPAQUE = ".wh..wh..opq";
  private static final int LINKS_MAX = 40;
  private static final ImageFiles.Attributes IMPLIED_FOLDER =
      new ImageFiles.Attributes(0755, 0, 0, 0);

  private record Entry(ImageFiles.Attributes attributes, boolean isFolder, Optional<String> link) {}

  private final Path root;
  private final NavigableMap<String, Entry> entries = new TreeMap<>();

  /** What the current layer has written, and the folders above it. Whiteouts spare these. */
  private final Set<String> ofThisLayer = new HashSet<>();

  LayerUnpacker(Path root) throws IOException {
    this.root = Files.createDirectory(root);
  }

  /** Applies an uncompressed layer, and leaves the stream open. */
  void apply(InputStream layer) throws IOException {
    ofThisLayer.clear();
    // Testcontainers 1 brings a version of the library that has only the superclass's signature.
    ArchiveInputStream<TarArchiveEntry> tar = new TarArchiveInputStream(layer, UTF_8.name());
    for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
      String path = locate(entry.getName());
      String name = path.substring(path.lastIndexOf('/') + 1);
      if (name.equals(OPAQUE)) {
        keep(parent(path));
        remove(parent(path), ofThisLayer);
      } else if (name.startsWith(WHITEOUT)) {
        remove(parent(path) + "/" + name.substring(WHITEOUT.length()), ofThisLayer);
      } else if (!path.isEmpty()) {
        add(path, entry, tar);
      }
    }
  }

  /** Returns the attributes of all files. */
  Map<String, ImageFiles.Attributes> attributes() {
    Map<String, ImageFiles.Attributes> all = new TreeMap<>(Map.of("/", IMPLIED_FOLDER));
    entries.forEach((path, entry) -> all.put(path, entry.attributes()));
    return all;
  }

  private void add(String path, TarArchiveEntry entry, InputStream content) throws IOException {
    ImageFiles.Attributes attributes =
        new ImageFiles.Attributes(
            entry.getMode() & 07777,
            (int) entry.getLongUserId(),
            (int) entry.getLongGroupId(),
            entry.getLastModifiedTime().to(TimeUnit.SECONDS));
    if (!entry.isDirectory() || !isFolder(path)) {
      remove(path, Set.of());
    }
    Optional<String> link = Optional.empty();
    if (entry.isDirectory()) {
      createFolder(path);
    } else if (entry.isLink()) {
      String target = locate(entry.getLinkName());
      if (!entries.containsKey(target) || isFolder(target)) {
        throw leadsOutside(entry.getName() + " -> " + entry.getLinkName());
      }
      link = entries.get(target).link();
      if (link.isEmpty()) {
        Files.createLink(real(path), real(target));
      }
    } else if (entry.isSymbolicLink()) {
      link = Optional.of(entry.getLinkName());
    } else if (entry.isCharacterDevice() || entry.isBlockDevice() || entry.isFIFO()) {
      return; // Java cannot create these, and a container gets a /dev of its own.
    } else {
      Files.copy(content, real(path));
      Files.setPosixFilePermissions(
          real(path),
          PosixFilePermissions.fromString(
              (entry.getMode() & 0111) == 0 ? "rw-r--r--" : "rwxr-xr-x"));
    }
    if (link.isPresent()) {
      Files.createSymbolicLink(
          real(path), append(Path.of(link.get().startsWith("/") ? "/" : ""), link.get()));
    }
    entries.put(path, new Entry(attributes, entry.isDirectory(), link));
    keep(path);
  }

  private void keep(String path) {
    if (ofThisLayer.add(path) && !path.isEmpty()) {
      keep(parent(path));
    }
  }

  private void remove(String path, Set<String> spared) throws IOException {
    // The digit 0 follows the slash in ASCII.
    List<String> tree =
        new ArrayList<>(entries.subMap(path + "/", true, path + "0", false).descendingKeySet());
    tree.add(path);
    for (String each : tree) {
      if (!spared.contains(each) && entries.remove(each) != null) {
        Files.delete(real(each));
      }
    }
  }

  /** Returns the path for a name in a layer, and creates the folders above it. */
  private String locate(String name) throws IOException {
    String path = "";
    for (String part : parts(name)) {
      if (part.equals("..")) {
        throw leadsOutside(name);
      }
      if (!entries.containsKey(path)) {
        createFolder(path);
      }
      path = folderAt(path).orElseThrow(() -> leadsOutside(name)) + "/" + part;
    }
    return path;
  }

  /** Follows symbolic links; empty if they lead to no folder of the image. */
  private Optional<String> folderAt(String start) {
    List<String> ahead = new ArrayList<>();
    String path = start;
    for (int links = 0; links <= LINKS_MAX; ) {
      Optional<String> link = Optional.ofNullable(entries.get(path)).flatMap(Entry::link);
      if (link.isPresent()) {
        links++;
        ahead.addAll(0, parts(link.get()));
        path = link.get().startsWith("/") ? "" : parent(path);
      } else if (!isFolder(path) || ahead.isEmpty()) {
        return Optional.of(path).filter(this::isFolder);
      } else if (path.isEmpty() && ahead.get(0).equals("..")) {
        break;
      } else {
        String part = ahead.remove(0);
        path = part.equals("..") ? parent(path) : path + "/" + part;
      }
    }
    return Optional.empty();
  }

  private void createFolder(String path) throws IOException {
    if (!isFolder(path)) {
      Files.createDirectory(real(path));
      entries.put(path, new Entry(IMPLIED_FOLDER, true, Optional.empty()));
    }
  }

  private boolean isFolder(String path) {
    return path.isEmpty() || (entries.containsKey(path) && entries.get(path).isFolder());
  }

  private static ImageRefusal leadsOutside(String name) {
    return new ImageRefusal("a layer has a path that leads outside the image: " + name);
  }

  private static String parent(String path) {
    return path.substring(0, path.lastIndexOf('/'));
  }

  private static List<String> parts(String path) {
    return Stream.of(path.split("/", -1))
        .filter(part -> !part.isEmpty() && !part.equals("."))
        .toList();
  }

  private Path real(String path) {
    return append(root, path);
  }

  /** Only a URI gives a name in UTF-8 whatever the locale. Most images have such a certificate. */
  private static Path append(Path base, String path) {
    Path result = base;
    for (String part : path.split("/", -1)) {
      result =
          part.chars().allMatch(each -> each < 128)
              ? result.resolve(part)
              : result.resolve(
                  Path.of(
                          URI.create(
                              "file:///"
                                  + HexFormat.of().withPrefix("%").formatHex(part.getBytes(UTF_8))))
                      .getFileName());
    }
    return result;
  }
}
