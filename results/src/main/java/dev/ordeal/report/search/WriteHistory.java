package dev.ordeal.report.search;

import java.util.List;

/**
 * A confirmed write that is lost or done twice, beside a later one of its kind. Times are
 * milliseconds since the fault began.
 *
 * @param fault such as {@code db is killed}
 * @param users the requests of each user, the one with the wrong write first
 */
public record WriteHistory(String fault, long faultMillis, List<List<Request>> users) {
  /** A request, and what its answer has shown. */
  public record Request(
      String name, String answer, long fromMillis, long toMillis, boolean isWrong) {}
}
