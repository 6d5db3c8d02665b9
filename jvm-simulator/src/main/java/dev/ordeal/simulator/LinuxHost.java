package dev.ordeal.simulator;

import dev.ordeal.simulator.linux.Container;
import dev.ordeal.simulator.linux.Exec;
import dev.ordeal.simulator.linux.Execution;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * The container and the users of a host's Linux programs. Paths are those that the container sees.
 *
 * <p>This type is internal.
 */
@SuppressWarnings("DoNotCallSuggester") // The bodies come with the next commit.
public record LinuxHost(Host host) {
  /**
   * Lets later programs run in a new container. What an earlier one wrote outside of its volumes is
   * gone, so a mere restart does not call this.
   */
  public void setContainer(Container container) throws IOException {
    throw new UnsupportedOperationException();
  }

  /** Lets later programs that are in no container start as root, or no longer. */
  public void setRoot(boolean isRoot) {
    throw new UnsupportedOperationException();
  }

  /**
   * Starts another process beside the running program, with the next steps.
   *
   * @param whenEnded told the exit code between steps: 127 or 126 if the command cannot be started,
   *     and 137 if it is killed or the program ends first
   * @throws IllegalStateException if no Linux program runs
   */
  public Execution exec(Exec command, IntConsumer whenEnded) {
    throw new UnsupportedOperationException();
  }

  /** Writes a durable file of root, and the folders that it needs, as {@code docker cp} does. */
  public void write(String path, byte[] content, int mode) throws IOException {
    throw new UnsupportedOperationException();
  }

  /** Returns the content of a file. */
  public byte[] read(String path) throws IOException {
    throw new UnsupportedOperationException();
  }

  /** Returns the sorted names in a folder; none if there is no such folder. */
  public List<String> list(String folder) throws IOException {
    throw new UnsupportedOperationException();
  }

  /** Returns whether a path leads to a folder. */
  public boolean isFolder(String path) throws IOException {
    throw new UnsupportedOperationException();
  }

  /** Returns whether a path leads to a regular file that somebody may execute. */
  public boolean isExecutable(String path) throws IOException {
    throw new UnsupportedOperationException();
  }

  /** Returns where the real machine has what the container writes at a path. It may not exist. */
  public Path realPath(String path) throws IOException {
    throw new UnsupportedOperationException();
  }

  /**
   * Erases what the stopped container has written, also in the volumes that no other host mounts.
   * Returns the number of files.
   */
  public int erase() throws IOException {
    throw new UnsupportedOperationException();
  }
}
