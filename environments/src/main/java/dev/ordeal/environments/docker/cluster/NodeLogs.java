package dev.ordeal.environments.docker.cluster;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.Frame;
import dev.ordeal.environments.Containers;
import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.NodeFiles;
import dev.ordeal.environments.TimedLog;
import dev.ordeal.environments.real.LastLine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/** Reads the logs of nodes: standard output and error, and log files in their containers. */
public final class NodeLogs {
  private static final int LIMIT_SECONDS = 60;
  private static final int TRACE_LINES = 100;

  private final DockerClient client;
  private final Instant since;

  public NodeLogs(DockerClient client) {
    this(client, Instant.EPOCH);
  }

  /** Reads only the output written from {@code since} on. */
  public NodeLogs(DockerClient client, Instant since) {
    this.client = client;
    this.since = since;
  }

  /** Returns the {@link LastLine} of the container's output. */
  public String lastLine(String container) {
    return LastLine.of(tail(container, TRACE_LINES).lines().toList());
  }

  /** Returns the last lines of the container's output, or a note why they cannot be read. */
  public String tail(String container, int lines) {
    return tail(container, lines, /* isTimed= */ false);
  }

  private String tail(String container, int lines, boolean isTimed) {
    ByteArrayOutputStream tail = new ByteArrayOutputStream();
    try {
      read(container, lines, isTimed, tail);
    } catch (RuntimeException | IOException e) {
      return "(cannot read its output: " + EngineError.of(e) + ")";
    }
    return tail.toString(StandardCharsets.UTF_8);
  }

  /**
   * Copies the container's output, of all its starts, to {@code node.log} in the directory, and
   * adds the named files. Files that the node never wrote are skipped.
   *
   * @throws IOException if a log cannot be read or written
   */
  public void copy(String container, List<String> files, Path directory) throws IOException {
    try {
      DockerEngine.requireAnswer(client, DockerEngine.PATIENCE);
    } catch (EnvironmentException e) {
      throw new IOException("cannot read its output: " + e.getMessage(), e);
    }
    Files.createDirectories(directory);
    Path output = directory.resolve(Deployment.NODE_LOG);
    try (OutputStream out =
        new BoundedLog(
            Files.newOutputStream(output, StandardOpenOption.CREATE, StandardOpenOption.APPEND),
            BoundedLog.PART_BYTES)) {
      read(container, Integer.MAX_VALUE, true, out);
    } catch (RuntimeException e) { // Includes an engine that is gone.
      if (Files.size(output) == 0) {
        Files.delete(output); // An empty file would mean that the node wrote nothing.
      }
      throw new IOException("cannot read its output: " + EngineError.of(e), e);
    }
    for (String file : files) {
      copyFile(container, file, directory);
    }
  }

  private void copyFile(String container, String file, Path directory) throws IOException {
    try (InputStream in = client.copyArchiveFromContainerCmd(container, file).exec();
        TarArchiveInputStream tar = new TarArchiveInputStream(in)) {
      TarArchiveEntry entry = tar.getNextEntry();
      if (entry != null && entry.isFile()) {
        // Use only the file name, so that an entry cannot point outside the directory.
        Path name = Path.of(entry.getName()).getFileName();
        try (OutputStream out = Files.newOutputStream(directory.resolve(name.toString()))) {
          tar.transferTo(out);
        }
      }
    } catch (NotFoundException neverWritten) {
      return;
    } catch (RuntimeException e) {
      throw new IOException("cannot read %s: %s".formatted(file, EngineError.of(e)), e);
    }
  }

  /** Copies a folder of the container, under its own name, into the directory. */
  void copyFolder(String container, String folder, Path directory) throws IOException {
    Path base = directory.toAbsolutePath().normalize();
    try (InputStream in = client.copyArchiveFromContainerCmd(container, folder).exec();
        TarArchiveInputStream tar = new TarArchiveInputStream(in)) {
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        Path file = base.resolve(entry.getName()).normalize();
        // For this library, links and devices are files too.
        if (entry.getLinkFlag() == TarConstants.LF_NORMAL && file.startsWith(base)) {
          NodeFiles.copyWithHoles(tar, file);
        }
      }
    } catch (RuntimeException e) {
      throw new IOException("cannot read %s: %s".formatted(folder, EngineError.of(e)), e);
    }
  }

  private void read(String container, int lines, boolean isTimed, OutputStream out)
      throws IOException {
    ResultCallback.Adapter<Frame> frames =
        new ResultCallback.Adapter<>() {
          @Override
          public void onNext(Frame frame) {
            try {
              out.write(frame.getPayload());
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          }
        };
    try (frames) {
      var command =
          client
              .logContainerCmd(container)
              .withStdOut(true)
              .withStdErr(true)
              .withTimestamps(isTimed);
      command.withSince((int) since.getEpochSecond());
      if (lines != Integer.MAX_VALUE) {
        command.withTail(lines);
      }
      if (!command.exec(frames).awaitCompletion(LIMIT_SECONDS, TimeUnit.SECONDS)) {
        throw new IOException("reading the log of %s took too long".formatted(container));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while reading the log of " + container, e);
    }
  }

  /** Returns the line that most likely says why the container has ended. */
  public String cause(String container) {
    return TimedLog.causeOfExit(tail(container, TRACE_LINES, /* isTimed= */ true))
        .orElse("(no output)");
  }

  /** Returns the end of the container's output, each line after its time. */
  public String timedTail(String container) {
    ByteArrayOutputStream tail = new ByteArrayOutputStream();
    try {
      read(container, Containers.LOG_LINES, true, tail);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return tail.toString(StandardCharsets.UTF_8);
  }
}
