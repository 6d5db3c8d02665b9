package dev.ordeal.runner.phases;

import dev.ordeal.environments.Deployment;
import dev.ordeal.environments.SimulatedPrograms;
import dev.ordeal.harness.target.Violation;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The ways in which a cluster stops for good, each with its sentence. */
public class LivenessFailure {
  /** A majority runs and is connected, but does not answer. */
  public static final String NO_ANSWER = "no-answer";

  /** A node exits at every start, or exits and has no restart policy. */
  public static final String CANNOT_START = "cannot-start";

  /** A node runs, but never serves or gets a write again although others do. */
  public static final String LEFT_BEHIND = "left-behind";

  /** A node that has exited is restarted this many times, as a supervisor would do. */
  static final int RESTARTS = 3;

  private static final String STALE_COPY = "its own copy showed no new write";
  private static final String LAST_WORDS = "; its last words: ";
  private static final String CATCHES_UP =
      "a node that runs and is connected to a majority catches up";

  /** Only the deprecated {@code Standstill} extends this class. */
  protected LivenessFailure() {}

  /** Returns whether a failure of this kind is a liveness failure. */
  public static boolean isOne(String kind) {
    return List.of(NO_ANSWER, CANNOT_START, LEFT_BEHIND).contains(kind);
  }

  /** Returns whether a failure of this kind rests on how long the trial waited. */
  public static boolean isStall(String kind) {
    return kind.equals(NO_ANSWER) || kind.equals(LEFT_BEHIND);
  }

  static StoppedNodes noAnswer(List<String> in, String what, long nanos, Deployment deployment) {
    Violation violation =
        new Violation(
            NO_ANSWER,
            "a majority that runs and is connected serves its clients",
            "%s, but served no %s for %s s"
                .formatted(
                    state(in, nanos, deployment), what, TimeUnit.NANOSECONDS.toSeconds(nanos)));
    return new StoppedNodes(violation, in, false, List.of());
  }

  static StoppedNodes leftBehind(List<String> nodes, long nanos, Deployment deployment) {
    Violation violation =
        new Violation(
            LEFT_BEHIND,
            CATCHES_UP,
            "%s, but did not serve for %s s, while other nodes did"
                .formatted(state(nodes, nanos, deployment), TimeUnit.NANOSECONDS.toSeconds(nanos)));
    return new StoppedNodes(violation, nodes, false, List.of());
  }

  static StoppedNodes staleCopy(List<String> nodes, long nanos, Deployment deployment) {
    Violation violation =
        new Violation(
            LEFT_BEHIND,
            CATCHES_UP,
            "%s, but %s for %s s, while those of other nodes did"
                .formatted(
                    state(nodes, nanos, deployment),
                    STALE_COPY,
                    TimeUnit.NANOSECONDS.toSeconds(nanos)));
    return new StoppedNodes(violation, nodes, true, List.of());
  }

  /** A restart policy keeps a node that crashes again and again from counting as exited. */
  private static String state(List<String> nodes, long silentNanos, Deployment deployment) {
    List<String> crashed =
        deployment instanceof SimulatedPrograms programs
            ? nodes.stream()
                .filter(
                    node -> programs.hasCrashedSince(node, deployment.loop().now() - silentNanos))
                .toList()
            : List.of();
    String names = String.join(" ", nodes);
    String verb = nodes.size() == 1 ? "was" : "were";
    return crashed.isEmpty()
        ? "%s ran and %s connected".formatted(names, verb)
        : "%s %s connected (%s crashed and restarted)"
            .formatted(names, verb, String.join(" ", crashed));
  }

  static StoppedNodes cannotStart(String node, Deployment deployment) {
    return exited(
        node,
        deployment,
        "a node starts from its own files",
        "again at each of " + RESTARTS + " starts");
  }

  static StoppedNodes staysDown(String node, Deployment deployment) {
    return exited(
        node,
        deployment,
        "a service runs again once the faults have ended",
        "by itself, and its restart policy leaves it down");
  }

  private static StoppedNodes exited(String node, Deployment deployment, String rule, String how) {
    String why = "";
    List<String> chain = List.of();
    if (deployment instanceof SimulatedPrograms programs) {
      chain = programs.lastExceptionChain(node);
      String lastWords = String.join(", caused by ", chain);
      why =
          programs
              .lastException(node)
              .map(thrown ->
                  ": " + thrown + (thrown.equals(lastWords) ? "" : LAST_WORDS + lastWords))
              .orElse("");
    }
    Violation violation = new Violation(CANNOT_START, rule, node + " exited " + how + why);
    return new StoppedNodes(violation, List.of(node), false, chain);
  }

  /**
   * Returns the sentence of a node that cannot start as scenarios expect it: with the program's
   * last words in place of its exception.
   */
  public static String withLastWordsOnly(String observed) {
    return observed.replaceFirst(": .*" + LAST_WORDS, ": ");
  }
}
