package dev.ordeal.environments.egress;

import dev.ordeal.check.explain.Phrases;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where a service connects to, outside of its copy.
 *
 * @param hosts the names that lead to the address, or else the address itself
 */
public record Destination(String service, List<String> hosts, int port, boolean isUdp) {
  /** The name of the user's own machine, whichever of its addresses a service has used. */
  public static final String MACHINE = "host.docker.internal";

  private static final int MOST_NAMED = 20;

  /** Returns such as {@code api to mail.example.org:25}. */
  public String words() {
    return hosts.stream()
        .map(host -> host.equals(MACHINE) ? "port " + port + " of this machine" : withPort(host))
        .collect(Collectors.joining(" or ", service + " to ", isUdp ? " by UDP" : ""));
  }

  /** Returns its host and its port under each of its names, such as {@code mail.example.org:25}. */
  public List<String> addresses() {
    return hosts.stream().map(this::withPort).toList();
  }

  private String withPort(String host) {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }

  /** Lists them, up to a number that only a crawler exceeds. */
  public static String words(Collection<Destination> all) {
    return Phrases.joined(
        all.stream().limit(MOST_NAMED).map(Destination::words).toList(),
        Math.max(0, all.size() - MOST_NAMED));
  }

  /** Returns the option that allows them, beside the hosts that are shared already. */
  public static String shareOption(SharedHosts shared, Collection<Destination> more) {
    Stream<String> names =
        more.stream()
            .limit(MOST_NAMED)
            .flatMap(each ->
                each.hosts.stream().map(host -> host.equals(MACHINE) ? each.withPort(host) : host));
    return Stream.concat(shared.names().stream(), names)
        .distinct()
        .collect(Collectors.joining(",", "--share ", ""));
  }
}
