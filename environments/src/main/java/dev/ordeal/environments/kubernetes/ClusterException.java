package dev.ordeal.environments.kubernetes;

import dev.ordeal.report.secret.Secrets;

/** Says in one line what the cluster or a tool cannot do. It is never the stack's failure. */
final class ClusterException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  ClusterException(String message) {
    super(Secrets.masked(message));
  }
}
