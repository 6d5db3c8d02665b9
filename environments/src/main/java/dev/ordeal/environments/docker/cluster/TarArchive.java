package dev.ordeal.environments.docker.cluster;

import com.github.dockerjava.api.DockerClient;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Builds a tar archive in memory, the format in which container engines accept files. */
public final class TarArchive {
  private static final int READABLE = 0644;
  private static final int EXECUTABLE = 0755;

  /** Writable by everyone, since an image may run its process as any user. */
  private static final int OPEN_DIRECTORY = 040777;

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final TarArchiveOutputStream tar = new TarArchiveOutputStream(bytes);

  /** Creates an empty archive. */
  public TarArchive() {
    tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
    tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
  }

  /** Adds a directory that every user can write to. */
  TarArchive directory(String name) {
    TarArchiveEntry entry = new TarArchiveEntry(name + "/");
    entry.setMode(OPEN_DIRECTORY);
    return put(entry, new byte[0]);
  }

  /** Adds a file. */
  TarArchive file(String name, byte[] content) {
    return file(name, content, READABLE);
  }

  /** Adds a file that every user can run. */
  public TarArchive program(String name, byte[] content) {
    return file(name, content, EXECUTABLE);
  }

  private TarArchive file(String name, byte[] content, int mode) {
    TarArchiveEntry entry = new TarArchiveEntry(name);
    entry.setSize(content.length);
    entry.setMode(mode);
    return put(entry, content);
  }

  /** Adds text files to a directory, which is an absolute path. */
  TarArchive files(String directory, Map<String, String> files) {
    new TreeMap<>(files)
        .forEach((name, content) ->
            file(directory.substring(1) + "/" + name, content.getBytes(StandardCharsets.UTF_8)));
    return this;
  }

  /** Closes the archive and unpacks it in a container, whether that runs or not. */
  public void copyTo(DockerClient client, String container) {
    client
        .copyArchiveToContainerCmd(container)
        .withRemotePath("/")
        .withTarInputStream(new ByteArrayInputStream(bytes()))
        .exec();
  }

  /** Closes the archive and returns it. */
  byte[] bytes() {
    try {
      tar.close();
      return bytes.toByteArray();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private TarArchive put(TarArchiveEntry entry, byte[] content) {
    try {
      tar.putArchiveEntry(entry);
      tar.write(content);
      tar.closeArchiveEntry();
      return this;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
