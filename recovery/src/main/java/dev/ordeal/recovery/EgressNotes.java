package dev.ordeal.recovery;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.environments.egress.Destination;
import dev.ordeal.environments.egress.EgressPolicy;
import dev.ordeal.runner.cells.TrafficMode;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Tells the user what leaves the copies of a stack. */
public record EgressNotes(EgressPolicy policy) {
  /** Says what can leave, once the tests have passed. */
  public String beforeFaults(TrafficMode asked) {
    Set<Destination> refused = policy.refused().keySet();
    return switch (policy.state()) {
      case GUARDED ->
          "the way out of the stack is closed"
              + (policy.shared().names().isEmpty()
                  ? ""
                  : " except to " + String.join(", ", policy.shared().names()))
              + (refused.isEmpty()
                  ? ""
                  : ". Ordeal refuses the connections from " + Destination.words(refused));
      case CLOSED ->
          "Ordeal has closed the way out of the stack by %s, and cannot see which connections are refused"
              .formatted(policy.why());
      case OPEN ->
          "Ordeal cannot see what leaves the stack, since "
              + policy.why()
              + switch (asked) {
                case AUTO ->
                    ". So it repeats only reads; if no write can reach a real service, add --set traffic=requests";
                case REQUESTS -> ". It repeats writes all the same, as traffic=requests asks";
                case READS, TESTS, OFF -> "";
              };
    };
  }

  /** Returns whether the way out is guarded, and the stack has never wanted it. */
  public boolean isUsual() {
    return policy.state() == EgressPolicy.State.GUARDED
        && policy.shared().names().isEmpty()
        && policy.refused().isEmpty();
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
        refused.isEmpty()
            ? ""
            : "; Ordeal refused %s, from %s"
                .formatted(Phrases.number(sum(refused)), Destination.words(refused.keySet()));
    return Optional.of(ofLeft + ofRefused)
        .filter(any -> policy.state() == EgressPolicy.State.GUARDED);
  }
}
