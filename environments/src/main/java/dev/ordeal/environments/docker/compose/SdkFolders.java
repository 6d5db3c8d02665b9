package dev.ordeal.environments.docker.compose;

import dev.ordeal.environments.Containers;
import dev.ordeal.environments.HarnessId;
import dev.ordeal.environments.Threads;
import dev.ordeal.environments.WorkDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folders of this machine to which containers write their SDK output: one for each service, and
 * in it one for each run of a command. Most SDKs truncate their file when they open it, so each
 * file is renamed as soon as it appears. Its process keeps it open, and the next creates another.
 */
final class SdkFolders implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(SdkFolders.class);

  private final WorkDirectory directory;
  private final WatchService watcher;
  private final List<Path> folders = new CopyOnWriteArrayList<>();
  private final List<Path> files = new CopyOnWriteArrayList<>();
  private final Map<Path, Long> bytesRead = new HashMap<>();

  SdkFolders() throws IOException {
    directory = WorkDirectory.create("sdk", HarnessId.own());
    watcher = directory.path().getFileSystem().newWatchService();
    Threads.startDaemon("ordeal-sdk-output", this::watch);
  }

  private Path of(String service) {
    return directory.path().resolve("services").resolve(service);
  }

  /** Creates the folder of a service. */
  Path add(String service) throws IOException {
    return add(service, "");
  }

  /** Creates a folder in that of a service. */
  Path add(String service, String name) throws IOException {
    Path folder = Files.createDirectories(of(service).resolve(name));
    // A container may have any user. Other users of this machine cannot enter the work directory.
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
    folder.register(watcher, StandardWatchEventKinds.ENTRY_CREATE);
    folders.add(folder);
    return folder;
  }

  private void watch() {
    try {
      while (true) {
        WatchKey key = watcher.take();
        key.pollEvents();
        key.reset();
        rename((Path) key.watchable());
      }
    } catch (ClosedWatchServiceException | InterruptedException | IOException e) {
      log.debug("no longer watching the SDK output: {}", e.toString()); // newLines reports errors.
    }
  }

  private synchronized void rename(Path folder) throws IOException {
    Path file = folder.resolve(Containers.SDK_FILE);
    if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      files.add(Files.move(file, folder.resolve("sdk-" + files.size())));
    }
  }

  /** Returns the lines that a service has written since the last call. */
  List<String> newLines(String service) throws IOException {
    for (Path folder : folders) {
      if (folder.startsWith(of(service))) {
        rename(folder);
      }
    }
    List<String> lines = new ArrayList<>();
    for (Path file : files) {
      if (file.startsWith(of(service)) && Files.size(file) != bytesRead.getOrDefault(file, 0L)) {
        lines.addAll(newLines(file));
      }
    }
    return lines;
  }

  private List<String> newLines(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
      in.skipNBytes(bytesRead.getOrDefault(file, 0L));
      byte[] rest = in.readAllBytes();
      int length = rest.length;
      if (!isWholeObject(new String(rest, StandardCharsets.UTF_8))) {
        while (length > 0 && rest[length - 1] != '\n') {
          length--;
        }
      }
      bytesRead.merge(file, (long) length, Long::sum);
      return new String(rest, 0, length, StandardCharsets.UTF_8).lines().toList();
    }
  }

  /** A script's printf may leave out the end of the line. */
  private static boolean isWholeObject(String text) {
    return text.endsWith("}") && text.replace("{", "").length() == text.replace("}", "").length();
  }

  /** A container may have created folders that only root can delete, which spoils no trial. */
  @Override
  public void close() {
    try {
      watcher.close();
      directory.delete();
    } catch (IOException e) {
      log.warn("cannot remove {}: {}", directory.path(), e.toString());
    }
  }
}
