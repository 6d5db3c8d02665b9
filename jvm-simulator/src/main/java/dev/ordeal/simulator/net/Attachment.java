package dev.ordeal.simulator.net;

import java.net.InetAddress;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A container's place in container networks. It reaches the containers with which it shares a
 * network, and every host that is no container.
 *
 * @param names the names under which others find it, in each of its networks. The first one answers
 *     a reverse lookup
 * @param extraHosts names that only this container knows
 */
public record Attachment(Map<String, List<String>> names, Map<String, InetAddress> extraHosts) {
  /** Sorts the maps, since their order shows in answers. */
  public Attachment {
    names = Collections.unmodifiableMap(new TreeMap<>(names));
    extraHosts = Collections.unmodifiableMap(new TreeMap<>(extraHosts));
  }

  boolean sharesNetworkWith(Attachment other) {
    return !Collections.disjoint(names.keySet(), other.names.keySet());
  }

  /** Returns the names that another host sees, each with and without the name of the network. */
  Stream<String> namesFor(Optional<Attachment> other) {
    return names.keySet().stream()
        .filter(network -> other.isEmpty() || other.get().names.containsKey(network))
        .flatMap(network ->
            names.get(network).stream().flatMap(name -> Stream.of(name + "." + network, name)));
  }
}
