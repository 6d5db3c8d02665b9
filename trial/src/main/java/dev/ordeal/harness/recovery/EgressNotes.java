package dev.ordeal.harness.recovery;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.harness.environment.egress.Destination;
import dev.ordeal.harness.environment.egress.EgressPolicy;
import dev.ordeal.harness.recovery.calls.TrafficMode;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Tells the user what leaves the copies of a stack. */
public record EgressNotes(EgressPolicy policy) {
  /** Says what a start that takes long may be waiting for. */
  public Optional<String> whileStarting() {
    return Optional.of(policy.wanted())
        .filter(wanted ->
            !wanted.isEmpty()
                && policy.state() == EgressPolicy.State.UNDECIDED
                && policy.left().isEmpty())
        .map(wanted ->
            "Ordeal has refused the connections from %s. If the stack does not start within the setup-limit, it starts again with the way out open"
                .formatted(Destination.words(wanted)));
  }

  /** Says why a stack is started again. */
  public String of(EgressPolicy.Retry retry) {
    return switch (retry) {
      case CLOSED_FOR_LONGER ->
          "the stack started only after Ordeal had allowed the connections from %s. In case it was only slow, a fresh copy gets longer without them"
              .formatted(Destination.words(policy.wanted()));
      case OPENED ->
          "the stack failed while Ordeal refused the connections from %s, so it starts again with the way out open"
              .formatted(Destination.words(policy.wanted()));
    };
  }

  /**
   * Says what can leave, once the tests have passed.
   *
   * @param runs says how often the tests will run
   */
  public String beforeFaults(TrafficMode asked, String runs) {
    List<Destination> wanted = policy.wanted();
    return switch (policy.state()) {
      case CLOSED, UNDECIDED ->
          "the way out of the stack is closed"
              + (policy.shared().names().isEmpty()
                  ? ""
                  : " except to " + String.join(", ", policy.shared().names()))
              + ", since its tests pass without it"
              + (wanted.isEmpty()
                  ? ""
                  : ". Ordeal refuses the connections from " + Destination.words(wanted));
      case OPEN ->
          "the stack needs the outside, and connects from %s. The tests will run %s, and more often if they fail. Each run can reach these hosts. Ordeal repeats no write; if thousands would do no harm there, add %s"
              .formatted(Destination.words(wanted), runs, Destination.shareOption(wanted));
      case UNSEEN ->
          "Ordeal cannot see what leaves the stack, since "
              + policy.whyUnseen().orElseThrow()
              + switch (asked) {
                case AUTO ->
                    ". So it repeats only reads; if no write can reach a real service, add --set traffic=requests";
                case REQUESTS -> ". It repeats writes all the same, as traffic=requests asks";
                case READS, TESTS, OFF -> "";
              };
    };
  }

  /** Returns whether the way out is closed, and the stack has never wanted it. */
  public boolean isUsual() {
    return List.of(EgressPolicy.State.CLOSED, EgressPolicy.State.UNDECIDED).contains(policy.state())
        && policy.shared().names().isEmpty()
        && policy.wanted().isEmpty()
        && policy.refused().isEmpty()
        && policy.left().isEmpty();
  }

  public long left() {
    return sum(policy.left());
  }

  private static long sum(Map<Destination, Long> counts) {
    return counts.values().stream().mapToLong(Long::longValue).sum();
  }

  /** Says how many connections have left, and how many were refused, if Ordeal has seen them. */
  public Optional<String> tally() {
    Map<Destination, Long> left = policy.left();
    Map<Destination, Long> refused = policy.refused();
    String ofLeft =
        left.isEmpty()
            ? "no connection left the stack"
            : "%s left the stack, from %s"
                .formatted(
                    Phrases.count(sum(left), "connection"), Destination.words(left.keySet()));
    String ofRefused =
        refused.isEmpty() || policy.state() == EgressPolicy.State.OPEN
            ? ""
            : "; Ordeal refused %s, from %s"
                .formatted(Phrases.number(sum(refused)), Destination.words(refused.keySet()));
    return Optional.of(ofLeft + ofRefused)
        .filter(any ->
            switch (policy.state()) {
              case CLOSED, OPEN -> true;
              case UNDECIDED -> !left.isEmpty() || !refused.isEmpty();
              case UNSEEN -> false;
            });
  }
}
