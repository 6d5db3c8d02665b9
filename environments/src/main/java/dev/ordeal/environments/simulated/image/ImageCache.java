package dev.ordeal.environments.simulated.image;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.environments.simulated.worker.WorkerEngine;
import dev.ordeal.environments.simulated.worker.WorkerHost;
import dev.ordeal.history.text.Sha256;
import dev.ordeal.targetapi.installed.UserCache;
import dev.ordeal.targetapi.log.Log;
import dev.ordeal.targetapi.shell.Shell;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.ZipException;

/**
 * The unpacked images of a user. An entry never changes. From its first use until it ends, a JVM
 * holds a shared lock, so that no other command empties the cache under its nodes.
 */
public final class ImageCache {
  /** Begins the names of entries. Raise it if the same image would be unpacked otherwise. */
  private static final String FORMAT = "1-";

  private static final ImageCache LOCAL =
      new ImageCache(
          WorkerHost.isInside()
              ? WorkerEngine.IMAGES.resolve("cache")
              : UserCache.folder("images"));

  private final Path folder;
  private final Optional<ImageVolume> volume;
  private final Map<String, CachedImage> known = new HashMap<>();
  private Optional<FileChannel> lock = Optional.empty();

  /** Creates a cache in a folder of its own. */
  public ImageCache(Path folder) {
    this(folder, Optional.empty());
  }

  /** With a volume, the folder holds only an index of each image. */
  ImageCache(Path folder, Optional<ImageVolume> volume) {
    this.folder = folder.toAbsolutePath();
    this.volume = volume;
  }

  /** Returns the cache of this user's simulations. */
  public static ImageCache ofThisUser() throws EnvironmentException {
    Optional<WorkerEngine> engine = WorkerHost.engine();
    return engine.isPresent() ? ImageVolume.cache(engine.get()) : LOCAL;
  }

  /** Returns the user's cache that has the images' files in this JVM's file system. */
  public static ImageCache onThisMachine() {
    return LOCAL;
  }

  /** Returns an image if it is unpacked. Only the first call for an image reads files. */
  public synchronized Optional<CachedImage> find(String digest) throws EnvironmentException {
    if (!known.containsKey(digest) && ImageName.isDigest(digest)) {
      beginUse();
      if (Files.isDirectory(entry(digest))) {
        try {
          known.put(digest, Unpacking.read(digest, entry(digest)));
        } catch (IOException e) {
          throw new EnvironmentException(
              "cannot read the image in %s: run %s".formatted(entry(digest), Shell.ordeal("clean")),
              e);
        }
      }
    }
    return Optional.ofNullable(known.get(digest));
  }

  /**
   * Returns an image of an engine.
   *
   * @param id the engine's id for it, which is the digest only with Docker's classic image store
   * @param save returns the output of {@code docker save}; not called if the cache has the image
   */
  public CachedImage load(String name, String id, Supplier<InputStream> save)
      throws EnvironmentException {
    Optional<CachedImage> cached = find(id);
    if (cached.isPresent()) {
      return cached.get();
    }
    ImageSource.Opener opener =
        scratch -> {
          try (InputStream tar = save.get()) {
            return ArchiveFiles.of(tar, scratch);
          }
        };
    return load(name, new ImageSource("the container engine", name, id, opener), any -> true);
  }

  CachedImage load(String name, ImageSource source, Predicate<SavedImage> wanted)
      throws EnvironmentException {
    beginUse();
    try (Unpacking unpacking = new Unpacking(source, folder)) {
      SavedImage image =
          SavedImage.best(unpacking.images(listing(source)).stream().filter(wanted).toList())
              .orElseThrow(() -> ImageRefusal.damaged("the image is missing"));
      if (!image.canBeSimulated()) {
        throw new ImageRefusal(
            "it is for %s, but the simulation runs only %s on this machine: pull or build it with --platform %<s"
                .formatted(image.platform(), SavedImage.simulatedPlatform()));
      }
      if (find(image.digest()).isEmpty()) {
        Path written = unpacking.newEntry();
        if (volume.isPresent()) {
          volume.get().unpack(name, source, image, unpacking.archivePath(), written);
        } else {
          unpacking.unpack(image, written);
        }
        Unpacking.publish(written, entry(image.digest()));
      }
      return find(image.digest()).orElseThrow();
    } catch (IOException | IllegalArgumentException e) {
      try {
        Files.deleteIfExists(listing(source));
      } catch (IOException also) {
        e.addSuppressed(also);
      }
      throw failure("cannot use image %s from %s".formatted(name, source.words()), e);
    }
  }

  List<SavedImage> list(ImageSource source) throws EnvironmentException {
    beginUse();
    try (Unpacking unpacking = new Unpacking(source, folder)) {
      return unpacking.images(listing(source));
    } catch (IOException | IllegalArgumentException e) {
      throw failure("cannot read " + source.words(), e);
    }
  }

  private EnvironmentException failure(String what, Exception cause) {
    if (cause instanceof ZipException
        || cause instanceof EOFException
        || cause instanceof IllegalArgumentException) {
      return failure(
          what, ImageRefusal.damaged(Objects.toString(cause.getMessage(), "it ends early")));
    }
    return cause instanceof ImageRefusal
        ? EnvironmentException.refusal(what + ": " + cause.getMessage(), cause)
        : new EnvironmentException(
            "%s: %s (images are unpacked in %s)".formatted(what, cause, folder), cause);
  }

  private Path entry(String digest) {
    return folder.resolve(FORMAT + Sha256.digits(digest));
  }

  private Path listing(ImageSource source) {
    return Path.of(entry(Sha256.prefixed(source.stamp().getBytes(UTF_8))) + ".json");
  }

  private synchronized void beginUse() throws EnvironmentException {
    if (lock.isPresent()) {
      return;
    }
    try {
      Files.createDirectories(folder);
      FileChannel channel = openLock();
      try {
        removeScratch(channel);
        channel.lock(0, Long.MAX_VALUE, true);
      } catch (OverlappingFileLockException heldByThisJvm) {
        // Another class loader has it. Closing this channel would release it.
      }
      lock = Optional.of(channel);
    } catch (IOException e) {
      throw new EnvironmentException(
          "cannot keep images in %s: set XDG_CACHE_HOME to a folder that you can write to"
              .formatted(folder),
          e);
    }
  }

  /** Removes what interrupted commands have left, unless a running one may still need it. */
  private void removeScratch(FileChannel channel) {
    try (FileLock alone = channel.tryLock();
        DirectoryStream<Path> left = Files.newDirectoryStream(folder, Unpacking.SCRATCH + "*")) {
      if (alone != null) {
        for (Path scratch : left) {
          WorkDirectory.eraseData(scratch);
          Files.delete(scratch);
        }
      }
    } catch (IOException | UncheckedIOException e) {
      Log.of(ImageCache.class).warn("cannot remove a half-unpacked image", e);
    }
  }

  private FileChannel openLock() throws IOException {
    return FileChannel.open(
        Path.of(folder + ".lock"),
        StandardOpenOption.CREATE,
        StandardOpenOption.READ,
        StandardOpenOption.WRITE);
  }

  /** What {@link #empty} did. */
  public enum Emptying {
    DONE,
    WAS_EMPTY,
    IN_USE
  }

  /** Deletes all images, unless a running command uses the cache. */
  public synchronized Emptying empty() throws EnvironmentException {
    if (lock.isPresent()) {
      return Emptying.IN_USE;
    }
    if (!Files.isDirectory(folder)) {
      return Emptying.WAS_EMPTY;
    }
    try (FileChannel channel = openLock();
        Stream<Path> listed = Files.list(folder)) {
      if (channel.tryLock() == null) {
        return Emptying.IN_USE;
      }
      List<Path> entries = listed.toList();
      // An interrupted deletion must not leave half an image under its digest.
      Path trash = Files.createTempDirectory(folder, "trash-");
      for (Path entry : entries) {
        Files.move(entry, trash.resolve(entry.getFileName()));
      }
      WorkDirectory.eraseData(trash);
      Files.delete(trash);
      return entries.isEmpty() ? Emptying.WAS_EMPTY : Emptying.DONE;
    } catch (IOException e) {
      throw new EnvironmentException("cannot empty " + folder + ": " + e, e);
    }
  }
}
