package dev.ordeal.simulator.net;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The names of a host, and those that it can resolve. As in Docker, a container has names only
 * while it runs.
 */
public final class HostNames {
  private final HostNetwork host;
  private Optional<Attachment> attachment = Optional.empty();
  private BooleanSupplier runs = () -> true;
  private boolean dropsQueries;
  private long droppedQueries;

  HostNames(HostNetwork host) {
    this.host = host;
  }

  /** Makes the host a container. */
  public void attach(Attachment place, BooleanSupplier isRunning) {
    attachment = Optional.of(place);
    runs = isRunning;
  }

  /** Returns the names that only this container knows. */
  public Map<String, InetAddress> extraHosts() {
    return attachment.map(Attachment::extraHosts).orElse(Map.of());
  }

  /** Returns the lines that the container's extra hosts add to its hosts file. */
  public String extraHostsText() {
    return extraHosts().entrySet().stream()
        .map(entry -> entry.getValue().getHostAddress() + "\t" + entry.getKey() + "\n")
        .collect(Collectors.joining());
  }

  /**
   * Sets whether the name server ignores this host, and starts the count of ignored queries anew.
   */
  public void dropQueries(boolean drops) {
    dropsQueries = drops;
    droppedQueries = 0;
  }

  public long droppedQueries() {
    return droppedQueries;
  }

  /** Counts a query if it is to be dropped, and returns whether it is. */
  public boolean dropQuery() {
    droppedQueries += dropsQueries ? 1 : 0;
    return dropsQueries;
  }

  boolean sees(HostNetwork other) {
    Optional<Attachment> theirs = other.names().attachment;
    return other == host
        || attachment.isEmpty()
        || theirs.isEmpty()
        || attachment.get().sharesNetworkWith(theirs.get());
  }

  /** Returns the addresses of a name: several for a service with replicas. */
  public List<InetAddress> addressesOf(String name) {
    Optional<InetAddress> extra = attachment.map(own -> own.extraHosts().get(name));
    if (extra.isPresent()) {
      return List.of(extra.get());
    }
    List<HostNetwork> found =
        host.all().stream()
            .filter(other -> containerNames(other).anyMatch(name::equalsIgnoreCase))
            .toList();
    if (found.isEmpty()) {
      found =
          host.all().stream()
              .filter(other -> !areContainers(other) && other.name().equalsIgnoreCase(name))
              .toList();
    }
    return host.internet().shuffled(found.stream().map(HostNetwork::address).toList());
  }

  public Optional<String> nameOf(InetAddress address) {
    return host.all().stream()
        .filter(other -> other.address().equals(address))
        .flatMap(other -> areContainers(other) ? containerNames(other) : Stream.of(other.name()))
        .findFirst();
  }

  /** Returns whether another container is stopped, so that nothing answers at its address. */
  boolean misses(HostNetwork other) {
    return areContainers(other) && !other.names().runs.getAsBoolean();
  }

  private boolean areContainers(HostNetwork other) {
    return attachment.isPresent() && other.names().attachment.isPresent();
  }

  private Stream<String> containerNames(HostNetwork other) {
    return other.names().attachment.stream()
        .filter(any -> attachment.isEmpty() || other.names().runs.getAsBoolean())
        .flatMap(theirs -> theirs.namesFor(attachment));
  }
}
