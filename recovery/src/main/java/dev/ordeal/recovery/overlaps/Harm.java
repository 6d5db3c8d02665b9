package dev.ordeal.recovery.overlaps;

import dev.ordeal.runner.walk.Call;
import java.util.Optional;

/**
 * An answer to overlapping requests that an order of them does not give, and that does harm.
 *
 * @param request the one whose answer shows it
 * @param path the value in that answer which differs; empty if its result does, or if only the
 *     tests have noticed
 * @param words says what has differed, unless the statuses of the twins say that
 */
public record Harm(Kind kind, Call.Request request, Optional<String> path, Optional<String> words) {
  /** If an order is ruled out for several reasons, the first counts. */
  public enum Kind {
    SERVER_ERROR,
    ACCEPTED_TWICE,
    BACK_FROM_DELETION,
    OLD_DATA,
    LOST_UPDATE
  }

  /** Returns whether another run has shown the same. */
  public boolean isLike(Harm other) {
    return kind == other.kind && request.equals(other.request) && path.equals(other.path);
  }
}
