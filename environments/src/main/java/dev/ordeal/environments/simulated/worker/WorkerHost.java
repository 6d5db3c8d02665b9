package dev.ordeal.environments.simulated.worker;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.HarnessId;
import dev.ordeal.environments.WorkDirectory;
import dev.ordeal.simulator.Architecture;
import dev.ordeal.simulator.Simulation;
import dev.ordeal.simulator.SimulatorJvm;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.util.Optional;

/**
 * Decides where workers run: on this machine if it has Linux and JDK 25, and else in containers.
 */
public final class WorkerHost {
  private static final boolean IS_INSIDE = Files.isDirectory(WorkerEngine.IMAGES);

  private WorkerHost() {}

  /** Returns whether this JVM runs in a worker's container. */
  public static boolean isInside() {
    return IS_INSIDE;
  }

  /**
   * Returns the engine for this JVM's workers; empty if they need none.
   *
   * @throws EnvironmentException with the remedy, if this machine cannot simulate
   */
  public static Optional<WorkerEngine> choose() throws EnvironmentException {
    if (IS_INSIDE || Simulation.isAvailable()) {
      return Optional.empty();
    }
    String system = System.getProperty("os.name");
    if (system.startsWith("Windows")) {
      throw new EnvironmentException(
          "the simulation does not run on Windows itself: run Ordeal in WSL 2");
    }
    if (!isLinux()) {
      return engineOrFail("on " + system + ", the simulation needs Docker");
    }
    try {
      SimulatorJvm.find();
      return Optional.empty();
    } catch (IllegalStateException noJdk) {
      if (System.getProperty(SimulatorJvm.PROPERTY, System.getenv(SimulatorJvm.VARIABLE)) != null) {
        throw new EnvironmentException(noJdk.getMessage(), noJdk);
      }
      return engineOrFail(
          "the simulation needs JDK 25 (name its folder in "
              + SimulatorJvm.VARIABLE
              + ") or Docker");
    }
  }

  /** The same, and builds the workers' image if that is needed. */
  public static Optional<WorkerEngine> prepare() throws EnvironmentException {
    Optional<WorkerEngine> engine = choose();
    try {
      if (engine.isPresent()) {
        engine.get().prepare();
      }
      return engine;
    } catch (FileSystemException e) {
      throw new EnvironmentException(
          "cannot write to "
              + e.getFile()
              + ": set XDG_CACHE_HOME to a folder that you can write to",
          e);
    } catch (IOException e) {
      throw new EnvironmentException(e.getMessage(), e);
    }
  }

  /**
   * Throws an {@link UnsupportedMachineException} if this machine cannot simulate. Call it before
   * anything is fetched or built.
   */
  public static void require() {
    try {
      choose();
    } catch (EnvironmentException e) {
      throw new UnsupportedMachineException(e);
    }
  }

  private static Optional<WorkerEngine> engineOrFail(String need) throws EnvironmentException {
    try {
      return Optional.of(WorkerEngine.find());
    } catch (IOException e) {
      throw new EnvironmentException(need + ", but " + e.getMessage(), e);
    }
  }

  /** The same as {@link #choose}, but empty too if this machine cannot simulate. */
  public static Optional<WorkerEngine> engine() {
    try {
      return choose();
    } catch (EnvironmentException reportedBySimulation) {
      return Optional.empty();
    }
  }

  public static boolean isLinux() {
    return System.getProperty("os.name").equals("Linux");
  }

  /** Returns the workers' processor. Under Rosetta, it differs from this JVM's. */
  public static Optional<Architecture> architecture() {
    return engine().map(WorkerEngine::architecture).or(Architecture::current);
  }

  /**
   * Returns how many trials to run at once. Docker's virtual machine has only a part of the memory.
   */
  public static int threads() {
    return Math.min(
        Runtime.getRuntime().availableProcessors(),
        engine().map(WorkerEngine::mostWorkers).orElse(Integer.MAX_VALUE));
  }

  /** Creates a temporary folder that workers can write to. */
  public static WorkDirectory newFolder(String purpose) throws IOException {
    return engine().isPresent()
        ? WorkDirectory.createInCache(purpose)
        : WorkDirectory.create(purpose, HarnessId.own());
  }
}
