package dev.ordeal.environments;

import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Target;
import dev.ordeal.report.secret.Secrets;
import dev.ordeal.targetapi.installed.ProgramPath;
import dev.ordeal.targetapi.log.Log;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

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
      Secrets.learn(target.settings().toJson());
      Launch launch = target.launch(view);
      Secrets.learn(launch.command());
      Secrets.learn(launch.environment());
      Secrets.learn(launch.files());
      Secrets.learn(launch.dataFiles());
      return launch;
    } catch (RuntimeException e) {
      boolean explains =
          e instanceof IllegalStateException || e instanceof IllegalArgumentException;
      if (explains && e.getMessage() != null) {
        throw missingArtifact(target, e).orElse(new EnvironmentException(e.getMessage(), e));
      }
      LOG.error("the launch of {} failed", target.name(), e);
      throw new EnvironmentException(
          "the method launch of target %s failed: %s".formatted(target.name(), e), e);
    }
  }

  /**
   * Explains a failure if Maven found no such artifact, most often for a misspelt version, or if a
   * folder lacks a program.
   */
  public static Optional<EnvironmentException> missingArtifact(
      Target target, RuntimeException failure) {
    if (failure instanceof ProgramPath.WrongFolderException) {
      return Optional.of(EnvironmentException.refusal(failure.getMessage(), failure));
    }
    // By name, since Maven's classes are in a loader of their own.
    return Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
        .filter(cause -> cause.getClass().getSimpleName().equals("ArtifactNotFoundException"))
        .findAny()
        .map(cause ->
            EnvironmentException.refusal(
                "check the version of target " + target.name() + ": " + failure.getMessage(),
                failure));
  }
}
