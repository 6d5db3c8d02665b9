package dev.ordeal.harness.target;

import dev.ordeal.targetapi.installed.ProgramPath;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.ValueType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A target whose programs are installed on this machine, unless it runs in containers. */
public interface InstalledTarget extends Target {
  /** {@code --set programs=…}, which such a target declares. */
  Setting<String> FOLDER =
      new Setting<>(
          "programs",
          ValueType.of("FOLDER", ProgramPath::absolute, same -> same),
          ProgramPath.VARIABLE,
          "Folder with the system's programs, for sim and local");

  /** Returns the names of the programs that its command or its start script runs. */
  List<String> executables();

  /** Returns where its start script looks for them if they are not on the PATH. */
  default List<Path> otherFolders() {
    return List.of();
  }

  /**
   * Returns the launch with the folder of {@link #FOLDER} first on its PATH, if one is set.
   *
   * @throws IllegalArgumentException if a program is not there, or the node is a container
   */
  default Launch fromChosenFolder(NodeView view, Launch launch) {
    if (!settings().changes().containsKey(FOLDER.name())) {
      return launch;
    }
    if (view.world() == NodeView.World.CONTAINER) {
      throw new ProgramPath.WrongFolderException(
          "the setting 'programs' is for sim and local: in containers, use the setting 'image'");
    }
    List<Path> folder = List.of(Path.of(settings().get(FOLDER)));
    for (String program : executables()) {
      if (ProgramPath.folderOf(program, folder).isEmpty()) {
        throw new ProgramPath.WrongFolderException(
            "the setting 'programs' must name the folder of %s, but %s has no such program"
                .formatted(program, folder.get(0)));
      }
    }
    List<String> command = new ArrayList<>(launch.command());
    ProgramPath.folderOf(command.get(0), folder)
        .ifPresent(found -> command.set(0, found.resolve(command.get(0)).toString()));
    return new Launch(
            command,
            launch.environment(),
            launch.files(),
            launch.dataFiles(),
            launch.logFiles(),
            launch.peersByName(),
            launch.container())
        .environment(ProgramPath.VARIABLE, ProgramPath.beforeUsual(folder));
  }
}
