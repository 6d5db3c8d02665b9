package dev.ordeal.environments.simulated.jvm;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.MissingPrograms;
import dev.ordeal.environments.NodeLaunch;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.environments.simulated.worker.WorkerHost;
import dev.ordeal.harness.target.InstalledTarget;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TargetAbilities;
import dev.ordeal.simulator.Host;
import dev.ordeal.simulator.LinuxHost;
import dev.ordeal.simulator.LinuxProgram;
import dev.ordeal.simulator.linux.Command;
import dev.ordeal.targetapi.installed.ProgramPath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;

/**
 * A command that starts any Linux program.
 *
 * @param home the node's real folder, which the program sees as {@link LinuxProgram#HOME}
 */
record LinuxCommand(Launch launch, Path home) implements NodeCommand {
  /**
   * Asks the target for the launch, and finds its programs.
   *
   * @throws EnvironmentException with one line, if one is missing or this machine cannot run them
   */
  static LinuxCommand of(Target target, SimulatedView view) throws EnvironmentException {
    if (!target.worlds().contains(NodeView.World.LOCAL)
        && !TargetAbilities.of(target).has(InstalledTarget.class)) {
      throw EnvironmentException.refusal(
          "target "
              + target.name()
              + " cannot be simulated: its nodes need containers; use test with --on docker");
    }
    checkInstalled(target);
    Launch launch =
        NodeLaunch.of(
            target,
            new SimulatedView(
                view.node(), view.addresses(), view.ports(), LinuxProgram.HOME, view.joinsAt()));
    List<String> programs = new ArrayList<>(launch.command().subList(0, 1));
    // The node's own files are not written yet.
    programs.removeIf(program ->
        program.contains("/") && LinuxProgram.HOME.resolve(program).startsWith(LinuxProgram.HOME));
    List<Path> folders = new ArrayList<>();
    Optional<InstalledTarget> installed = TargetAbilities.of(target).find(InstalledTarget.class);
    installed.map(InstalledTarget::executables).ifPresent(programs::addAll);
    installed.map(InstalledTarget::otherFolders).ifPresent(folders::addAll);
    String path =
        launch.environment().getOrDefault(ProgramPath.VARIABLE, ProgramPath.finding(programs));
    folders.addAll(ProgramPath.folders(path));
    for (String program : programs) {
      if (ProgramPath.folderOf(program, folders).isEmpty()) {
        throw EnvironmentException.refusal(MissingPrograms.message(target, program));
      }
    }
    return new LinuxCommand(launch.environment(ProgramPath.VARIABLE, path), view.directory());
  }

  /** Checks that programs of this machine, rather than of an image, can be simulated. */
  static void checkInstalled(Target target) throws EnvironmentException {
    if (WorkerHost.isInside() || WorkerHost.engine().isPresent()) {
      throw EnvironmentException.refusal(
          "target "
              + target.name()
              + " runs programs that are installed on this machine, which needs Linux and JDK 25: take them from an image instead, with --compose or Testcontainers");
    }
    checkMachine(target);
  }

  static void checkMachine(Target target) throws EnvironmentException {
    // A worker in a container checks for itself.
    Optional<String> unsupported =
        LinuxProgram.unsupported().filter(any -> WorkerHost.engine().isEmpty());
    if (unsupported.isPresent()) {
      throw EnvironmentException.refusal(
          "target "
              + target.name()
              + " cannot be simulated: "
              + unsupported.get()
              + (System.getProperty("os.name").equals("Linux")
                  ? "; use test with --on local or --on docker"
                  : "; use test with --on docker"));
    }
  }

  @Override
  public Path seenHome() {
    return LinuxProgram.HOME;
  }

  @Override
  public void prepareData(Host host) throws IOException {
    if (launch.files().containsKey(Launch.PREPARATION)) {
      // They are written only into an empty folder.
      WorkDirectory.fillData(home.resolve(WorkDirectory.DATA), launch.dataFiles());
      host.prepareFiles(
          WorkDirectory.DATA,
          PreparedData.of(
              launch.files().get(Launch.PREPARATION),
              launch.environment().get(ProgramPath.VARIABLE)));
    }
  }

  @Override
  public void start(Host host, Path log, IntConsumer whenEnded) throws IOException {
    new LinuxHost(host).setRoot(launch.container().user().equals("root"));
    host.start(new LinuxProgram(launch.command(), launch.environment(), log), whenEnded);
  }

  @Override
  public Path realFile(String path) {
    Path seen = LinuxProgram.HOME.resolve(path).normalize();
    Path temporary = Path.of("/tmp");
    if (seen.startsWith(temporary)) {
      return home.resolve(Command.TEMPORARY).resolve(temporary.relativize(seen));
    }
    return home.resolve(
        (seen.startsWith(LinuxProgram.HOME) ? LinuxProgram.HOME : seen.getRoot()).relativize(seen));
  }

  /** A link of the program may lead elsewhere on the real machine than in the simulation. */
  @Override
  public boolean owns(Path realFile) {
    try {
      return realFile.toRealPath().startsWith(home.toRealPath());
    } catch (IOException missing) {
      return false;
    }
  }
}
