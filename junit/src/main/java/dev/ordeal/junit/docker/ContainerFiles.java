package dev.ordeal.junit.docker;

import dev.ordeal.simulator.LinuxHost;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.commons.compress.archivers.ArchiveInputStream;
import org.apache.commons.compress.archivers.ArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;

/** Copies files into and out of a container, as tar archives. */
record ContainerFiles(LinuxHost container) {
  EngineResponse put(String folder, byte[] archive) throws IOException, Unsupported {
    try (TarArchiveInputStream tar = open(archive)) {
      for (TarArchiveEntry entry = next(tar); entry != null; entry = next(tar)) {
        String path = Path.of("/", folder, entry.getName()).normalize().toString();
        if (entry.isSymbolicLink() || entry.isLink()) {
          throw new Unsupported("Copying the link " + path);
        }
        if (entry.isDirectory()) {
          container.writeFolder(path);
        } else {
          container.write(path, tar.readAllBytes(), entry.getMode() & 07777);
        }
      }
    }
    return EngineResponse.DONE;
  }

  /** Returns a text that differs if the files of an archive do, whatever their times. */
  static String fingerprint(byte[] archive) throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (TarArchiveInputStream tar = open(archive)) {
      for (TarArchiveEntry entry = next(tar); entry != null; entry = next(tar)) {
        files.put(
            entry.getName(),
            entry.getMode() + entry.getLinkName() + UUID.nameUUIDFromBytes(tar.readAllBytes()));
      }
    }
    return files.toString();
  }

  /** Testcontainers 1 brings a version of the library that has only the superclass's signature. */
  private static TarArchiveEntry next(ArchiveInputStream<TarArchiveEntry> tar) throws IOException {
    return tar.getNextEntry();
  }

  private static TarArchiveInputStream open(byte[] archive) throws IOException {
    InputStream bytes = new ByteArrayInputStream(archive);
    return new TarArchiveInputStream(
        GzipCompressorInputStream.matches(archive, archive.length)
            ? new GzipCompressorInputStream(bytes)
            : bytes);
  }

  EngineResponse get(String path) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes)) {
      tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
      add(tar, Path.of("/", path).toString(), Objects.toString(Path.of(path).getFileName(), "."));
    } catch (IOException e) {
      return EngineResponse.error(404, "Could not find the file " + path + " in the container");
    }
    return EngineResponse.once(() -> true, bytes::toByteArray);
  }

  private void add(TarArchiveOutputStream tar, String path, String name) throws IOException {
    boolean isFolder = container.isFolder(path);
    byte[] content = isFolder ? new byte[0] : container.read(path);
    TarArchiveEntry entry = new TarArchiveEntry(isFolder ? name + "/" : name);
    entry.setModTime(0);
    entry.setSize(content.length);
    ((ArchiveOutputStream<TarArchiveEntry>) tar).putArchiveEntry(entry);
    tar.write(content);
    tar.closeArchiveEntry();
    for (String child : isFolder ? container.list(path) : List.<String>of()) {
      add(tar, path + "/" + child, name + "/" + child);
    }
  }
}
