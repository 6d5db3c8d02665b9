package dev.ordeal.simulator.hook;

import static java.nio.file.StandardWatchEventKinds.ENTRY_CREATE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_DELETE;
import static java.nio.file.StandardWatchEventKinds.ENTRY_MODIFY;

import dev.ordeal.simulator.process.SimulatedProcess;
import java.io.IOException;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Watches folders without the kernel, whose notifications would arrive in real time. Hooks tell it
 * of new and removed names, and it polls for all other changes.
 */
final class FolderWatcher implements WatchService {
  private static final long LOOK_MILLIS = 100;

  /** The attributes that are compared to detect a change in a file. */
  private record Version(FileTime changed, long size) {}

  private record Change(WatchEvent.Kind<Path> kind, Path context, int count)
      implements WatchEvent<Path> {}

  private final Map<Path, Key> keys = new LinkedHashMap<>();

  /** The keys that have events; an empty entry tells waiting threads that the service is closed. */
  private final BlockingQueue<Optional<WatchKey>> signalled = new LinkedBlockingQueue<>();

  private final Consumer<Path> onName = this::named;

  /** The process that watches; null until it registers a folder. */
  private SimulatedProcess process;

  private boolean closed;

  /** Returns the key of a folder, which is the same one each time. */
  WatchKey register(Path folder, WatchEvent.Kind<?>[] kinds) throws IOException {
    checkOpen();
    Path real = folder.toRealPath();
    if (!keys.containsKey(real)) {
      keys.put(real, new Key(folder));
    }
    keys.get(real).kinds = List.of(kinds);
    if (process == null) {
      process = Running.process();
      process.folderWatchers().add(onName);
      Thread looker = new Thread(this::look, "FileSystemWatchService");
      looker.setDaemon(true);
      looker.start();
    }
    return keys.get(real);
  }

  private void named(Path file) {
    try {
      Key key = keys.get(file.toAbsolutePath().getParent().toRealPath());
      if (key != null) {
        key.named(file);
      }
    } catch (IOException gone) {
      // The next look finds that.
    }
  }

  private void look() {
    while (!closed) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LOOK_MILLIS));
      List.copyOf(keys.values()).forEach(Key::look);
    }
  }

  private static Version version(Path file) throws IOException {
    BasicFileAttributes seen =
        Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    return seen.isDirectory()
        ? new Version(FileTime.fromMillis(0), 0)
        : new Version(seen.lastModifiedTime(), seen.size());
  }

  private final class Key implements WatchKey {
    private final Path folder;
    private final List<WatchEvent<?>> events = new ArrayList<>();
    private List<WatchEvent.Kind<?>> kinds;
    private Map<Path, Version> files;
    private boolean isSignalled;

    Key(Path folder) throws IOException {
      this.folder = folder;
      this.files = list();
    }

    private Map<Path, Version> list() throws IOException {
      Map<Path, Version> found = new TreeMap<>();
      try (DirectoryStream<Path> all = Files.newDirectoryStream(folder)) {
        for (Path file : all) {
          found.put(file.getFileName(), version(file));
        }
      }
      return found;
    }

    void named(Path file) throws IOException {
      Path name = file.getFileName();
      if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
        files.put(name, version(file));
        add(ENTRY_CREATE, name);
      } else {
        files.remove(name);
        add(ENTRY_DELETE, name);
      }
      signal();
    }

    void look() {
      Map<Path, Version> before = files;
      try {
        files = list();
      } catch (IOException gone) {
        files = Map.of();
        cancel();
      }
      before.keySet().stream()
          .filter(name -> !files.containsKey(name))
          .forEach(name -> add(ENTRY_DELETE, name));
      files.forEach((name, version) -> {
        if (!before.containsKey(name)) {
          add(ENTRY_CREATE, name);
        }
        if (before.containsKey(name) ? !version.equals(before.get(name)) : version.size() > 0) {
          add(ENTRY_MODIFY, name);
        }
      });
      signal();
    }

    private void signal() {
      if (!isSignalled && (!events.isEmpty() || !isValid())) {
        isSignalled = true;
        signalled.add(Optional.of(this));
      }
    }

    private void add(WatchEvent.Kind<Path> kind, Path name) {
      if (kinds.contains(kind)) {
        events.add(new Change(kind, name, 1));
      }
    }

    @Override
    public boolean isValid() {
      return keys.containsValue(this);
    }

    @Override
    public List<WatchEvent<?>> pollEvents() {
      List<WatchEvent<?>> all = new ArrayList<>(events);
      events.clear();
      return all;
    }

    @Override
    public boolean reset() {
      isSignalled = false;
      if (isValid()) {
        signal();
      }
      return isValid();
    }

    @Override
    public void cancel() {
      keys.values().remove(this);
    }

    @Override
    public Path watchable() {
      return folder;
    }
  }

  private void checkOpen() {
    if (closed) {
      // Wakes the next waiting thread.
      signalled.add(Optional.empty());
      throw new ClosedWatchServiceException();
    }
  }

  @Override
  public WatchKey poll() {
    checkOpen();
    return signalled.isEmpty() ? null : signalled.remove().orElseThrow();
  }

  @Override
  public WatchKey poll(long timeout, TimeUnit unit) throws InterruptedException {
    checkOpen();
    Optional<WatchKey> next =
        Objects.requireNonNullElse(signalled.poll(timeout, unit), Optional.empty());
    checkOpen();
    return next.orElse(null);
  }

  @Override
  public WatchKey take() throws InterruptedException {
    checkOpen();
    Optional<WatchKey> next = signalled.take();
    checkOpen();
    return next.orElseThrow();
  }

  @Override
  public void close() {
    closed = true;
    if (process != null) {
      process.folderWatchers().remove(onName);
    }
    keys.clear();
    signalled.add(Optional.empty());
  }
}
