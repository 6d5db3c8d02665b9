package dev.ordeal.recovery;

import dev.ordeal.check.explain.Phrases;
import dev.ordeal.environments.Containers.NetworkView;
import dev.ordeal.environments.Containers.Socket;
import dev.ordeal.report.search.Diagnosis.Symptom;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What became of a stack's connections, from three looks at its network.
 *
 * @param before the look before the fault
 * @param earlier the look that precedes the last by {@code nanos}
 */
public record ConnectionChange(
    List<NetworkView> before, List<NetworkView> earlier, List<NetworkView> last, long nanos) {
  /** What one service does about another. */
  record Finding(Symptom symptom, String words) {}

  private static Stream<NetworkView> of(List<NetworkView> look, String service) {
    return look.stream().filter(each -> each.service().equals(service));
  }

  private static List<String> addresses(List<NetworkView> look, String service) {
    return of(look, service).flatMap(each -> each.addresses().stream()).toList();
  }

  private static List<Socket> sockets(List<NetworkView> look, String service, List<String> to) {
    return of(look, service)
        .flatMap(each -> each.sockets().stream())
        .filter(each -> to.contains(each.remote().host()))
        .toList();
  }

  private static long attempts(List<NetworkView> look, String service, List<String> to) {
    return of(look, service)
        .flatMap(each -> to.stream().map(address -> each.attempts().getOrDefault(address, 0L)))
        .reduce(0L, Long::sum);
  }

  private long recentAttempts(String service, List<String> to) {
    return attempts(last, service, to) - attempts(earlier, service, to);
  }

  /**
   * Returns nothing unless both services were seen each time, and have anything to do with each
   * other.
   */
  Optional<Finding> between(String client, String server) {
    if (Stream.of(before, earlier, last)
        .anyMatch(look -> addresses(look, client).isEmpty() || addresses(look, server).isEmpty())) {
      return Optional.empty();
    }
    List<String> present = addresses(last, server);
    List<String> left =
        addresses(before, server).stream()
            .filter(old -> last.stream().noneMatch(each -> each.addresses().contains(old)))
            .toList();
    List<Socket> had = sockets(before, client, addresses(before, server));
    List<Socket> has =
        sockets(last, client, Stream.concat(present.stream(), left.stream()).toList());
    List<Socket> answered = sockets(last, server, addresses(last, client));
    long dead =
        has.stream()
            .filter(each ->
                sockets(earlier, client, List.of(each.remote().host())).contains(each)
                    && !answered.contains(
                        new Socket(/* local= */ each.remote(), /* remote= */ each.local())))
            .count();
    String lately = "in the last %s s".formatted(nanos / Watch.SECOND);
    if (recentAttempts(client, left) > 0) {
      return found(
          Symptom.TRIES_THE_OLD_ADDRESS,
          "%s still tries to connect to %s, but %s is now at %s"
              .formatted(client, String.join(", ", left), server, String.join(", ", present)));
    }
    if (dead > 0) {
      return found(
          Symptom.WAITS_ON_A_DEAD_CONNECTION,
          "%s keeps %s open that %s no longer knows about"
              .formatted(client, Phrases.count(dead, "connection"), server));
    }
    if (!had.containsAll(has)) {
      return found(
          Symptom.RECONNECTS_BUT_STAYS_BROKEN,
          "%s has reconnected to %s: it had %s before the fault, and has %s now"
              .formatted(client, server, Phrases.count(had.size(), "connection"), has.size()));
    }
    if (recentAttempts(client, present) > 0) {
      return found(
          Symptom.RECONNECTS_BUT_STAYS_BROKEN,
          "%s has tried to connect to %s %s; it had %s before the fault, and has %s now"
              .formatted(
                  client, server, lately, Phrases.count(had.size(), "connection"), has.size()));
    }
    return has.size() == had.size()
        ? Optional.empty()
        : found(
            Symptom.NEVER_TRIES_AGAIN,
            "%s had %s to %s, has %s now, and has not tried to connect %s"
                .formatted(
                    client,
                    Phrases.count(had.size(), "connection"),
                    server,
                    has.isEmpty() ? "none" : has.size(),
                    lately));
  }

  /**
   * Returns whether a client of some service has connected to another service since an earlier
   * look, at which it had no connection to that one.
   */
  public static boolean hasMovedOn(List<NetworkView> before, List<NetworkView> now, String server) {
    List<String> services = before.stream().map(NetworkView::service).distinct().toList();
    return services.stream()
        .filter(client -> calls(before, client, server))
        .anyMatch(client ->
            services.stream()
                .anyMatch(other -> calls(now, client, other) && !calls(before, client, other)));
  }

  /** The end that has opened a connection has the higher port, which the kernel has chosen. */
  public static boolean calls(List<NetworkView> look, String client, String server) {
    return sockets(look, client, addresses(look, server)).stream()
        .anyMatch(each -> each.local().port() > each.remote().port());
  }

  private static Optional<Finding> found(Symptom symptom, String words) {
    return Optional.of(new Finding(symptom, words));
  }
}
