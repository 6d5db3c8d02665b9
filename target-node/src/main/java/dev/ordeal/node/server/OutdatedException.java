package dev.ordeal.node.server;

import java.io.IOException;

/** A peer has refused this node, because it has seen a later incarnation of it. */
final class OutdatedException extends IOException {

  private static final long serialVersionUID = 1;

  private final long seen;

  OutdatedException(long seen, long own) {
    super(
        "refused: incarnation went down from %d to %d: a replaced process, or a lost disk"
            .formatted(seen, own));
    this.seen = seen;
  }

  /** The incarnation that the peer has seen. */
  long seen() {
    return seen;
  }
}
