package dev.ordeal.environments.local;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.HarnessId;
import dev.ordeal.environments.RealTimeLoop;
import dev.ordeal.environments.TrialLoop;
import dev.ordeal.environments.stdio.NodeProgram;
import dev.ordeal.environments.stdio.ProgramHost;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs programs that speak over standard input and output, in real time. */
final class PipeHost implements ProgramHost {
  private final String cluster;
  private final RealTimeLoop loop = new RealTimeLoop();
  private final List<PipeProgram> programs = new ArrayList<>();

  PipeHost(String cluster) {
    this.cluster = cluster;
  }

  @Override
  public TrialLoop loop() {
    return loop;
  }

  @Override
  public boolean isVirtual() {
    return false;
  }

  @Override
  public NodeProgram program(String node, List<String> command, Path directory) {
    PipeProgram program =
        new PipeProgram(
            node,
            command,
            directory,
            ProcessTags.variables(HarnessId.own(), cluster, node),
            loop::execute);
    programs.add(program);
    return program;
  }

  @Override
  public void close() throws EnvironmentException {
    programs.forEach(PipeProgram::kill);
    for (PipeProgram program : programs) {
      if (program.lives()) {
        throw new EnvironmentException(
            "process " + program.pid() + " of " + program.node() + " survived SIGKILL");
      }
    }
  }
}
