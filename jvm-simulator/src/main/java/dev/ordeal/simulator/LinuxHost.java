package dev.ordeal.simulator;

import dev.ordeal.simulator.linux.Container;
import dev.ordeal.simulator.linux.ContainerFiles;
import dev.ordeal.simulator.linux.Exec;
import dev.ordeal.simulator.linux.Execution;
import dev.ordeal.simulator.linux.HostKernel;
import dev.ordeal.simulator.linux.JavaProcess;
import dev.ordeal.simulator.linux.OutputCopies;
import dev.ordeal.simulator.linux.Owner;
import dev.ordeal.simulator.linux.ThreadStall;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * The container and the users of a host's Linux programs. Paths are those that the container sees.
 */
public record LinuxHost(Host host) {
  /**
   * Lets later programs run in a new container. What an earlier one wrote outside of its volumes is
   * gone, so a mere restart does not call this.
   */
  public void setContainer(Container container) throws IOException {
    requireStopped();
    host.files().setContainer(container, host.network());
  }

  /** Returns whether its present container was created with these settings. */
  public boolean has(Container container) {
    return host.files().container().map(ContainerFiles::settings).equals(Optional.of(container));
  }

  /** Lets later programs that are in no container start as root, or no longer. */
  public void setRoot(boolean isRoot) {
    host.files().setRoot(isRoot);
  }

  /**
   * Starts another process beside the running program, with the next steps.
   *
   * @param whenEnded told the exit code between steps: 127 or 126 if the command cannot be started,
   *     and 137 if it is killed or the program ends first
   * @throws IllegalStateException if no Linux program runs
   */
  public Execution exec(Exec command, IntConsumer whenEnded) {
    return host.kernel()
        .orElseThrow(() -> new IllegalStateException(host + " runs no Linux program"))
        .startBeside(command, whenEnded);
  }

  /** Holds the thread that makes the nth I/O call from now; empty if no Linux program runs. */
  public Optional<ThreadStall> stallThread(int call) {
    return host.kernel().filter(any -> !hostsJava()).map(kernel -> kernel.stallThread(call));
  }

  /** Sets who hears of each start of {@code java} in its later containers. */
  public void watchJava(JavaProcess.Listener listener) {
    host.hosted().setListener(listener);
  }

  /**
   * Returns whether a program of its container runs in the JVM simulator. Only one can at a time.
   */
  public boolean hostsJava() {
    return host.hosted().running().isPresent();
  }

  /**
   * Runs the program of a process in the JVM simulator. Never returns.
   *
   * @param refused told why the program needs its own JVM after all; the simulation then stops
   */
  public void hostJava(JavaProcess process, HostedProgram program, Consumer<String> refused)
      throws IOException {
    host.hosted().run(process, program, refused);
  }

  /** Returns the last lines of its last program, if that has exited with an error. */
  public List<String> linesBeforeErrorExit() {
    return host.linesBeforeErrorExit();
  }

  /** Writes what its programs have printed to their log. Call it between steps. */
  public void saveLog() {
    host.saveLog();
  }

  /** Returns how many system calls the running program made in its first ten seconds. */
  public long callsAtStart() {
    return host.kernel().map(HostKernel::callsAtStart).orElse(0L);
  }

  /** Returns the real paths of its volumes that other hosts mount too. */
  public List<Path> sharedVolumes() {
    return host.files().sharedVolumes();
  }

  /** Copies what later programs print to streams, which must not use the simulation. */
  public void copyOutput(OutputStream output, OutputStream errors) {
    host.setCopies(new OutputCopies(output, errors));
  }

  /** Writes a durable file of root, and the folders that it needs, as {@code docker cp} does. */
  public void write(String path, byte[] content, int mode) throws IOException {
    write(path, content, mode, Owner.ROOT);
  }

  /** The same for a file of any owner. */
  public void write(String path, byte[] content, int mode, Owner owner) throws IOException {
    container().write(path, content, mode, owner);
  }

  /** Creates a folder of root, unless it exists. */
  public void writeFolder(String path) throws IOException {
    container().writeFolder(path);
  }

  /** Adds a difference from the real thing to the notes of the run. */
  public void note(String difference) {
    host.note(difference);
  }

  /** Returns the content of a file. */
  public byte[] read(String path) throws IOException {
    return container().read(path);
  }

  /** Returns the sorted names in a folder; none if there is no such folder. */
  public List<String> list(String folder) throws IOException {
    return container().list(folder);
  }

  /** Returns whether a path leads to a folder. */
  public boolean isFolder(String path) throws IOException {
    return container().isFolder(path);
  }

  /** Returns whether a path leads to a regular file that somebody may execute. */
  public boolean isExecutable(String path) throws IOException {
    return container().isExecutable(path);
  }

  /** Returns where the real machine has what the container writes at a path. It may not exist. */
  public Path realPath(String path) throws IOException {
    return container().realPath(path);
  }

  /**
   * Erases what the stopped container has written, also in the volumes that no other host mounts.
   * What {@link #write} has put there stays. Returns the number of files.
   */
  public int erase() throws IOException {
    requireStopped();
    return container().erase();
  }

  ContainerFiles container() {
    return host.files()
        .container()
        .orElseThrow(() -> new IllegalStateException(host + " has no container"));
  }

  private void requireStopped() {
    if (host.isRunning()) {
      throw new IllegalStateException("the program of " + host + " still runs");
    }
  }
}
