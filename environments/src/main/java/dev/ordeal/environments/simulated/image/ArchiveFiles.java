package dev.ordeal.environments.simulated.image;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarFile;

/** The files of a tar archive or a folder, to be read in any order. */
sealed interface ArchiveFiles extends Closeable {
  int BUFFER_BYTES = 1 << 16;

  /** Returns the folder, or the archive without compression. */
  Path path();

  /** Returns whether there is a file with this relative name. */
  boolean has(String name);

  /** Opens a file that it {@link #has}. */
  InputStream open(String name) throws IOException;

  /** Opens an archive. One that is compressed is first copied into the scratch folder. */
  static ArchiveFiles of(Path path, Path scratch) throws IOException {
    if (Files.isDirectory(path)) {
      return new Folder(path.toAbsolutePath().normalize());
    }
    try (InputStream file = Files.newInputStream(path);
        InputStream content = uncompressed(file)) {
      return content instanceof GZIPInputStream || content instanceof Zstd
          ? of(content, scratch)
          : Tar.of(path);
    }
  }

  /** Copies a tar archive into the scratch folder, and opens it. */
  static ArchiveFiles of(InputStream tar, Path scratch) throws IOException {
    Path copy = scratch.resolve("archive.tar");
    Files.copy(tar, copy);
    return Tar.of(copy);
  }

  /** Returns the content of a stream that may be compressed with gzip or zstd. */
  static InputStream uncompressed(InputStream raw) throws IOException {
    InputStream in = new BufferedInputStream(raw, BUFFER_BYTES);
    in.mark(4);
    String magic = HexFormat.of().formatHex(in.readNBytes(4));
    in.reset();
    // Parallel compressors begin with a frame that is to be skipped.
    if (magic.matches("28b52ffd|5.2a4d18")) {
      return new Zstd(in);
    }
    return magic.startsWith("1f8b") ? new GZIPInputStream(in, BUFFER_BYTES) : in;
  }

  /** An archive that is unpacked. */
  record Folder(Path path) implements ArchiveFiles {
    @Override
    public boolean has(String name) {
      Path file = path.resolve(name).normalize();
      return file.startsWith(path) && Files.isRegularFile(file);
    }

    @Override
    public InputStream open(String name) throws IOException {
      return Files.newInputStream(path.resolve(name).normalize());
    }

    @Override
    public void close() {}
  }

  /** A tar archive without compression. */
  record Tar(Path path, TarFile tar) implements ArchiveFiles {
    static Tar of(Path file) throws IOException {
      SeekableByteChannel channel = Files.newByteChannel(file);
      try {
        return new Tar(file, new TarFile(channel));
      } catch (IOException | IllegalArgumentException e) {
        channel.close();
        throw ImageRefusal.damaged("it is not a whole tar archive");
      }
    }

    @Override
    public boolean has(String name) {
      return file(name).isPresent();
    }

    @Override
    public InputStream open(String name) throws IOException {
      return tar.getInputStream(file(name).orElseThrow());
    }

    /** Docker saves the second of two equal layers as a link to the first. */
    private Optional<TarArchiveEntry> file(String name) {
      return entry(name)
          .flatMap(found ->
              found.isSymbolicLink()
                  ? entry(Path.of(name).resolveSibling(found.getLinkName()).normalize().toString())
                  : Optional.of(found));
    }

    private Optional<TarArchiveEntry> entry(String name) {
      return tar.getEntries().stream()
          .filter(each -> each.getName().equals(name) || each.getName().equals("./" + name))
          .findFirst();
    }

    @Override
    public void close() throws IOException {
      tar.close();
    }
  }
}
