package dev.ordeal.environments.real;

import dev.ordeal.environments.NodeClock;
import dev.ordeal.harness.target.ClientView;
import java.io.IOException;
import java.util.Optional;

/**
 * One node, with what the trial has prepared for its faults. A fault whose part is absent is
 * refused. All nodes of a cluster have the same parts.
 *
 * @param view where its clients find the cluster
 */
public record NodeParts(
    RealNode process,
    ClientView view,
    Optional<RealDisk> disk,
    Optional<NodeClock> clock,
    Optional<NextVersion> nextVersion,
    Optional<Data> data) {

  /** The version to which a node can be upgraded. */
  @FunctionalInterface
  public interface NextVersion {
    /** Lets later processes run it. The present one has ended. */
    void install() throws IOException;
  }

  /** The data of a node, if it can be deleted. */
  @FunctionalInterface
  public interface Data {
    /** Deletes it for good, and returns the number of files. The process has ended. */
    int erase() throws IOException;
  }

  /** Describes a node for which nothing is prepared. */
  public NodeParts(RealNode process, ClientView view) {
    this(process, view, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
  }
}
