package dev.ordeal.environments;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.targetapi.installed.UserCache;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The directory for the files of a cluster's nodes. It is in the system's temporary directory, and
 * a file in it names the harness that created it.
 */
public final class WorkDirectory {
  private static final String PREFIX = "ordeal-";
  private static final String OWNER = "owner";

  /** The name of a node's data directory. */
  public static final String DATA = "data";

  /** The name of the directory with a node's configuration. */
  public static final String CONFIG = "config";

  /** Longer than the paths of most temporary directories. */
  private static final int EQUAL_LENGTH = 100;

  /** So many letters are enough for a path to get any hash code. */
  private static final int HASH_LETTERS = 8;

  /** What {@link String#hashCode} multiplies the hash code by before it adds a character. */
  private static final int HASH_FACTOR = 31;

  private final Path root;

  /** Holds the directories of the nodes. */
  private final Path nodes;

  private Optional<ShutdownHook> exitHook = Optional.empty();

  private WorkDirectory(Path root) {
    this(root, root);
  }

  private WorkDirectory(Path root, Path nodes) {
    this.root = root;
    this.nodes = nodes;
  }

  /** Creates a new directory. */
  public static WorkDirectory create(String cluster, HarnessId owner) throws IOException {
    return owned(Files.createTempDirectory(PREFIX + cluster + "-"), owner);
  }

  /** Creates one in Ordeal's cache, which a worker's container can write to. */
  public static WorkDirectory createInCache(String purpose) throws IOException {
    return owned(
        Files.createTempDirectory(Files.createDirectories(inCache()), PREFIX + purpose + "-"),
        HarnessId.own());
  }

  private static Path inCache() {
    return UserCache.folder("tmp").toAbsolutePath().normalize();
  }

  private static WorkDirectory owned(Path root, HarnessId owner) throws IOException {
    Files.writeString(root.resolve(OWNER), owner + "\n", UTF_8);
    return new WorkDirectory(root);
  }

  /**
   * Returns the same directory, but with paths of nodes that have the same length and hash code in
   * all runs. Programs loop over the characters of paths, which a simulation counts as work, and
   * keep paths in hash tables, whose order depends on the hash codes.
   */
  public WorkDirectory withAlikePaths() {
    int missing = EQUAL_LENGTH - root.toString().length() - 1 - HASH_LETTERS;
    String padded = root + "/" + "0".repeat(Math.max(0, missing));
    return new WorkDirectory(root, Path.of(padded + lettersToHashZero(padded)));
  }

  /** Returns letters that give a text the hash code 0 when they are added to it. */
  private static String lettersToHashZero(String text) {
    int hash = (text + "\0".repeat(HASH_LETTERS)).hashCode();
    char[] letters = new char[HASH_LETTERS];
    // Hash codes have 32 bits, so each of these sums gives the right one. About 48 are made of
    // letters.
    for (long sum = Integer.toUnsignedLong(-hash); ; sum += 1L << Integer.SIZE) {
      long rest = sum;
      boolean found = true;
      for (int i = HASH_LETTERS - 1; i >= 0; i--) {
        letters[i] = (char) ('a' + Math.floorMod(rest - 'a', HASH_FACTOR));
        found &= letters[i] <= 'z';
        rest = (rest - letters[i]) / HASH_FACTOR;
      }
      if (found && rest == 0) {
        return new String(letters);
      }
    }
  }

  /** Finds all such directories on this machine, of any harness. */
  public static List<WorkDirectory> all() throws IOException {
    List<WorkDirectory> found = new ArrayList<>();
    try (Stream<Path> entries = Files.list(Path.of(System.getProperty("java.io.tmpdir")));
        Stream<Path> cached =
            Files.isReadable(inCache()) ? Files.list(inCache()) : Stream.empty()) {
      Stream.concat(entries, cached)
          .filter(path -> path.getFileName().toString().startsWith(PREFIX))
          .map(WorkDirectory::new)
          .filter(directory -> directory.owner().isPresent())
          .sorted((a, b) -> a.root.compareTo(b.root))
          .forEach(found::add);
    }
    return found;
  }

  /** Deletes it and its only file also after Ctrl-C, which ends threads before they can. */
  public void deleteAtExitWith(Path file) {
    // deleteOnExit acts after the hooks that end workers, but cannot be undone, so it is put off.
    Runnable mark =
        () ->
            Stream.of(root, root.resolve(OWNER), file)
                .map(Path::toFile)
                .forEach(File::deleteOnExit);
    exitHook = Optional.of(new ShutdownHook(mark));
    try {
      exitHook.ifPresent(ShutdownHook::install);
    } catch (IllegalStateException alreadyEnding) {
      mark.run();
    }
  }

  /** Returns the directory itself. */
  public Path path() {
    return root;
  }

  /** Returns the harness that created it; empty if that cannot be read. */
  public Optional<HarnessId> owner() {
    try {
      return HarnessId.parse(Files.readString(root.resolve(OWNER), UTF_8));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Creates a node's directory, with its config files and an empty directory for its data. */
  public Path makeNode(String node, Map<String, String> files) throws IOException {
    Path directory = nodeDirectory(node);
    Files.createDirectories(directory.resolve(DATA));
    writeConfig(directory, files);
    return directory;
  }

  /** Writes the config files of a node, in place of those with the same names. */
  public static void writeConfig(Path nodeDirectory, Map<String, String> files) throws IOException {
    write(files, nodeDirectory.resolve(CONFIG));
  }

  /**
   * Writes only the files that differ between two launches, since a program may have rewritten the
   * others.
   */
  public static void updateConfig(
      Path nodeDirectory, Map<String, String> before, Map<String, String> after)
      throws IOException {
    Map<String, String> changed = new HashMap<>(after);
    changed.entrySet().removeAll(before.entrySet());
    if (!changed.isEmpty()) {
      writeConfig(withoutLinks(nodeDirectory), changed);
    }
  }

  /** Replaces all files of a node's configuration. */
  public static void resetConfig(Path nodeDirectory, Map<String, String> files) throws IOException {
    eraseData(withoutLinks(nodeDirectory).resolve(CONFIG));
    writeConfig(nodeDirectory, files);
  }

  /** A link that a simulated program has made could lead to any file of this machine. */
  private static Path withoutLinks(Path nodeDirectory) throws IOException {
    try (Stream<Path> all = Files.walk(nodeDirectory.resolve(CONFIG))) {
      if (all.anyMatch(Files::isSymbolicLink)) {
        throw new IOException("the program has put a link into its configuration");
      }
    }
    return nodeDirectory;
  }

  /** Writes the files that a node expects in its data directory, if that is empty. */
  public static void fillData(Path data, Map<String, String> files) throws IOException {
    Files.createDirectories(data);
    try (Stream<Path> present = Files.list(data)) {
      if (present.findAny().isPresent()) {
        return;
      }
    }
    write(files, data);
  }

  /** Deletes everything in a node's data directory; returns the number of files. */
  public static int eraseData(Path data) throws IOException {
    try (Stream<Path> present = Files.walk(data)) {
      int files = 0;
      for (Path path : present.sorted(Comparator.reverseOrder()).toList()) {
        files += Files.isRegularFile(path) ? 1 : 0;
        if (!path.equals(data)) {
          Files.delete(path);
        }
      }
      return files;
    }
  }

  private static void write(Map<String, String> files, Path directory) throws IOException {
    Files.createDirectories(directory);
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path path = directory.resolve(file.getKey()).normalize();
      if (!path.startsWith(directory)) {
        throw new IOException("the file " + file.getKey() + " lies outside " + directory);
      }
      Files.createDirectories(path.getParent());
      Files.writeString(path, file.getValue(), UTF_8);
    }
  }

  /** Returns the directory of a node. */
  public Path nodeDirectory(String node) {
    return nodes.resolve(node);
  }

  /**
   * Deletes the directory of a cluster.
   *
   * @param directory null if the launch failed before it was created
   * @throws EnvironmentException if that fails; the message names the directory
   */
  public static void deleteIfPresent(WorkDirectory directory) throws EnvironmentException {
    try {
      if (directory != null) {
        directory.delete();
      }
    } catch (IOException e) {
      throw new EnvironmentException("directory " + directory.root + " cannot be removed: " + e, e);
    }
  }

  /** Deletes the directory and its contents; does nothing if it is gone. */
  public void delete() throws IOException {
    if (!Files.exists(root)) {
      return;
    }
    Path owner = root.resolve(OWNER);
    Files.walkFileTree(
        root,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            // Delete the owner file last, so that an interrupted removal can be found and repeated.
            if (!file.equals(owner)) {
              Files.deleteIfExists(file);
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
            if (e instanceof NoSuchFileException) {
              return FileVisitResult.CONTINUE;
            }
            throw e;
          }

          @Override
          public FileVisitResult postVisitDirectory(Path directory, IOException e)
              throws IOException {
            if (directory.equals(root)) {
              Files.deleteIfExists(owner);
            }
            Files.deleteIfExists(directory);
            return FileVisitResult.CONTINUE;
          }
        });
    exitHook.ifPresent(ShutdownHook::close);
  }
}
