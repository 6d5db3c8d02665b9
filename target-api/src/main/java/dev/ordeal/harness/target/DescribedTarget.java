package dev.ordeal.harness.target;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A target that is made from a description, such as a file. A simulation makes it again for each
 * trial.
 */
public interface DescribedTarget extends Target {
  /** Returns what the description lacks to start a node on this machine, in one line. */
  Optional<String> whyNoNodeStarts();

  /**
   * Returns the same target for one trial on real nodes, so that no other sees the values it keeps.
   */
  Target forTrial();

  /** Returns the same target for nodes that name each other by these Compose services. */
  Target withServices(Map<String, String> byNode);

  boolean hasStepsAfterStart();

  /** Hears that a node has started again, and begins its steps. It returns at once. */
  void started(ClientView view);

  /** Returns the target whose clients it takes. */
  Optional<Target> borrowedClients();

  /** Returns the jars that its clients load, and downloads them if need be. */
  List<Path> clientLibraries();

  /** Returns the programs that its clients and its actions start. */
  List<String> clientPrograms();

  /**
   * Returns the same target with the classes of another loader.
   *
   * @param borrowed the result of {@link #borrowedClients}, with these classes
   */
  Target loadedBy(ClassLoader classes, Optional<Target> borrowed)
      throws ReflectiveOperationException;
}
