package dev.ordeal.simulator.linux;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The files of one program, as the rest of its kernel uses them. */
final class FileSystem {
  private final HostFiles files;
  private final PathResolver paths;
  private final FileChanges changes;
  private final NameCalls names;

  FileSystem(HostKernel kernel, HostFiles files, Command command) throws IOException {
    this.files = files;
    Mounts mounts = files.programStarted(command);
    paths = new PathResolver(kernel, files, mounts);
    changes = new FileChanges(kernel, files, mounts);
    names = new NameCalls(paths, changes);
  }

  void register(CallTable table) {
    new FileCalls(files, paths, changes).register(table);
    names.register(table);
    changes.watches().register(table, paths);
    new AttributeCalls(files, paths, changes).register(table);
    new MappingCalls(changes).register(table);
  }

  /** Returns the file at a path, or fails as stat(2) does. */
  Inode find(Call call, String path) throws IOException {
    return paths.target(call, PathArgument.of(path)).existing();
  }

  PathResolver paths() {
    return paths;
  }

  List<String> names(Call call, Inode folder) throws IOException {
    return new OpenFolder(call.kernel(), folder, 0).names(call, files, paths);
  }

  Executable executable(Call call, String path, long arguments) throws IOException {
    return Executable.find(call, files, paths, path, arguments);
  }

  /** Returns the real file with the content of another. */
  Path content(Inode file) {
    return files.path(file.content());
  }

  /** Prepares to run a program of a container. */
  ElfLoader loader(Call call, Inode program) throws IOException {
    return new ElfLoader(call, files, paths, program);
  }

  /** Creates the file that stands for a Unix domain socket, or fails with EADDRINUSE. */
  void createSocketFile(Call call, String path) {
    try {
      names.makeSocket(call, PathArgument.of(path));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Names the gap of the simulation that may be why nobody listens on a container's socket. */
  Optional<String> gapAtSocket(Call call, String path) {
    try {
      return files.container().isEmpty()
          ? Optional.empty()
          : files.container().get().mounts().gapAt(find(call, path));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns whether the program has got an error of a full or failing disk. */
  boolean hasFailed() {
    return changes.hasFailed();
  }

  /** Called when all processes are gone. */
  void programEnded() {
    files.programEnded();
  }
}
