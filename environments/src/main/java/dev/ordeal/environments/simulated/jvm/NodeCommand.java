package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.BinaryHashes;
import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.environments.simulated.container.ContainerSpec;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.Target;
import dev.ordeal.simulator.Host;
import dev.ordeal.simulator.Program;
import dev.ordeal.targetapi.installed.SharedFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/**
 * How a simulated node is started: within this JVM if its command is {@code java}, else as a Linux
 * program.
 */
interface NodeCommand {
  /** Returns the launch, with paths as the node sees them. */
  Launch launch();

  /** Returns the path under which the node sees its folder. */
  Path seenHome();

  /** Sets the host up, before its first process. */
  default void prepare(Host host) {}

  /** Gives the host the data with which the node begins. Call it outside the simulation. */
  default void prepareData(Host host) throws IOException {}

  /** Starts a process on the host. */
  void start(Host host, Path log, IntConsumer whenEnded) throws IOException;

  /** Returns where a file of the node is on this machine. */
  Path realFile(String path);

  /** Deletes the node's data, and returns the number of files. */
  default int erase(Host host, Path data) throws IOException {
    if (Files.isSymbolicLink(data)) {
      throw new IOException("the program has replaced its data folder by a link");
    }
    host.copyPreparedFiles();
    return WorkDirectory.eraseData(data);
  }

  /** Returns the node's container, if it runs an image. */
  default Optional<ContainerSpec> container() {
    return Optional.empty();
  }

  /** Records what the node has run, in its folder of logs. */
  default void recordPrograms(Host host, Path folder) throws IOException {
    BinaryHashes.write(host.binaries(), folder);
  }

  /** Returns whether such a path is safe to follow. */
  default boolean owns(Path realFile) {
    return true;
  }

  /**
   * Chooses by the command.
   *
   * @param launch what the target has returned for this view
   * @throws IllegalArgumentException with one line, if a Java command cannot be simulated
   */
  static NodeCommand of(Target target, SimulatedView view, Launch launch, ProgramWorld world)
      throws EnvironmentException {
    Path home = view.directory();
    if (JavaCommand.isJava(launch)) {
      SharedFiles.willRead(
          SharedFiles.namedIn(
              Stream.of(
                      JavaCommand.words(launch),
                      launch.environment().values(),
                      launch.files().values())
                  .flatMap(Collection::stream)));
      return new OfJava(launch, JavaCommand.parse(launch, home), home, world);
    }
    return LinuxCommand.of(target, view);
  }

  /** A Java program, which sees the real paths of its files. */
  record OfJava(Launch launch, JavaCommand command, Path home, ProgramWorld world)
      implements NodeCommand {
    @Override
    public Path seenHome() {
      return home;
    }

    @Override
    public void prepare(Host host) {
      host.setAssertions(world.assertions(command));
      host.setOptions(command.options());
    }

    @Override
    public void start(Host host, Path log, IntConsumer whenEnded) throws IOException {

      String assertions = JvmMachine.assertions(home).toString();
      host.start(
          new Program(
              ProbedClasses.addTo(command.classPath()),
              command.mainClass(),
              command.arguments(),
              command.properties(),
              launch.environment(SdkAssertions.VARIABLE, assertions).environment(),
              log),
          whenEnded);
    }

    @Override
    public Path realFile(String path) {
      return home.resolve(path);
    }
  }
}
