package dev.ordeal.harness.environment;

import dev.ordeal.harness.log.Log;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Target;

/** Asks a target how a node is started, and explains a failure in one line. */
public final class NodeLaunch {
  private static final Log LOG = Log.of(NodeLaunch.class);

  private NodeLaunch() {}

  /**
   * Returns how the node is started.
   *
   * @throws EnvironmentException with the target's own words, such as what is not installed
   */
  public static Launch of(Target target, NodeView view) throws EnvironmentException {
    try {
      return target.launch(view);
    } catch (RuntimeException e) {
      boolean explains =
          e instanceof IllegalStateException || e instanceof IllegalArgumentException;
      if (explains && e.getMessage() != null) {
        throw new EnvironmentException(e.getMessage(), e);
      }
      LOG.error("the launch of {} failed", target.name(), e);
      throw new EnvironmentException(
          "the method launch of target %s failed: %s".formatted(target.name(), e), e);
    }
  }
}
