package dev.ordeal.environments.simulated.image;

import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.history.text.Json;
import dev.ordeal.simulator.linux.ImageFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import tools.jackson.core.type.TypeReference;

/**
 * One use of an archive. All is written in a scratch folder and then renamed, so other commands
 * never see a part of a result. The archive is opened at most once.
 */
final class Unpacking implements Closeable {
  static final String SCRATCH = "scratch-";
  private static final String CONFIG = "config.json";
  private static final String ATTRIBUTES = "attributes.json";
  private static final String ROOT = "root";
  private static final String CERTIFICATES = "certificates.zip";

  private final ImageSource source;
  private final Path scratch;
  private Optional<ImageArchive> archive = Optional.empty();

  Unpacking(ImageSource source, Path cache) throws IOException {
    this.source = source;
    this.scratch = Files.createTempDirectory(cache, SCRATCH);
  }

  private ImageArchive archive() throws IOException {
    if (archive.isEmpty()) {
      archive = Optional.of(new ImageArchive(source.opener().open(scratch)));
    }
    return archive.get();
  }

  /** Returns the archive's images, which are remembered in a file. */
  List<SavedImage> images(Path listing) throws IOException {
    try {
      return List.of(Json.checked(() -> Json.JSON.readValue(listing.toFile(), SavedImage[].class)));
    } catch (IOException notListedYet) {
      List<SavedImage> images = archive().images(source.repository());
      if (!images.isEmpty()) {
        Path written = Files.write(scratch.resolve("listing"), Json.JSON.writeValueAsBytes(images));
        Files.move(written, listing, StandardCopyOption.ATOMIC_MOVE);
      }
      return images;
    }
  }

  /** Creates the folder of an image. Only this user can enter it, as images may hold secrets. */
  Path newEntry() throws IOException {
    return Files.createTempDirectory(scratch, "image");
  }

  Path archivePath() throws IOException {
    return archive().files().path();
  }

  void unpack(SavedImage image, Path written) throws IOException {
    LayerUnpacker unpacker = new LayerUnpacker(written.resolve(ROOT));
    Files.write(written.resolve(CONFIG), archive().unpack(image, unpacker));
    Files.writeString(written.resolve(ATTRIBUTES), Json.compact(unpacker.attributes()));
  }

  /**
   * Writes an entry that has only the certificates of an image's files. They are zipped, since
   * names may differ only in case.
   */
  static void writeIndex(ImageFiles image, Path written) throws IOException {
    for (String name : List.of(CONFIG, ATTRIBUTES)) {
      Files.copy(image.root().resolveSibling(name), written.resolve(name));
    }
    try (ZipOutputStream zip =
        new ZipOutputStream(Files.newOutputStream(written.resolve(CERTIFICATES)))) {
      for (String path : image.attributes().keySet()) {
        Path file = Path.of(image.root() + path);
        if (CertificateNames.fit(path) && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
          zip.putNextEntry(new ZipEntry(path.substring(1)));
          Files.copy(file, zip);
        }
      }
    }
  }

  static void publish(Path written, Path folder) throws IOException {
    try {
      Files.move(written, folder, StandardCopyOption.ATOMIC_MOVE);
    } catch (FileSystemException e) {
      if (!Files.isDirectory(folder)) { // Otherwise another command was quicker.
        throw e;
      }
    }
  }

  /** Reads what {@link #unpack} or {@link #writeIndex} has written. */
  static CachedImage read(String digest, Path folder) throws IOException {
    return new CachedImage(
        digest,
        ImageConfig.of(
            Json.checked(() -> Json.JSON.readTree(folder.resolve(CONFIG).toFile())).path("config")),
        new ImageFiles(
            Files.exists(folder.resolve(CERTIFICATES))
                ? FileSystems.newFileSystem(folder.resolve(CERTIFICATES)).getPath("/")
                : folder.resolve(ROOT),
            Json.checked(() ->
                Json.JSON.readValue(
                    folder.resolve(ATTRIBUTES).toFile(), new TypeReference<>() {}))));
  }

  @Override
  public void close() throws IOException {
    if (archive.isPresent()) {
      archive.get().files().close();
    }
    WorkDirectory.eraseData(scratch);
    Files.delete(scratch);
  }
}
