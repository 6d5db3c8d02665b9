package dev.ordeal.environments.compose;

import dev.ordeal.environments.stack.ComposeService;
import dev.ordeal.environments.stack.ComposeValues;
import dev.ordeal.environments.stack.Replica;
import dev.ordeal.simulator.net.Attachment;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Gives containers their addresses and names. A simulated host has one address, which holds in all
 * its networks.
 */
public final class ComposeNetworks {
  private static final String DEFAULT = "default";
  private static final String IPV4 =
      "((25[0-5]|2[0-4]\\d|1?\\d?\\d)\\.){3}(25[0-5]|2[0-4]\\d|1?\\d?\\d)";

  /** The first that Docker gives to a project. */
  private static final String USUAL_SUBNET = "172.18.0.0/16";

  /** An address in a subnet. */
  public record Address(int bits, int prefixBits) {
    private static Optional<Address> parse(String text) {
      if (!text.matches(IPV4 + "/\\d\\d?")) {
        return Optional.empty();
      }
      int[] parts = Stream.of(text.split("[./]", -1)).mapToInt(Integer::parseInt).toArray();
      return Optional.of(
          new Address((parts[0] << 24) | (parts[1] << 16) | (parts[2] << 8) | parts[3], parts[4]));
    }

    public InetAddress inet() {
      try {
        return InetAddress.getByAddress(ByteBuffer.allocate(Integer.BYTES).putInt(bits).array());
      } catch (UnknownHostException e) {
        throw new IllegalStateException("four bytes are an address", e);
      }
    }
  }

  private final JsonNode definitions;
  private final List<Replica> replicas;
  private final Map<String, Address> addresses = new HashMap<>();
  private final Map<String, Attachment> attachments = new HashMap<>();
  private final Set<Integer> taken = new HashSet<>();
  private final Address gateway;

  ComposeNetworks(JsonNode definitions, List<Replica> replicas) {
    this.definitions = definitions;
    this.replicas = replicas;
    replicas.forEach(this::takeFixedAddress);
    gateway = takeFreeAddress(replicas.get(0), 1);
    for (Replica replica : replicas) {
      addresses.computeIfAbsent(replica.name(), any -> takeFreeAddress(replica, 2));
      attachments.put(
          replica.name(), new Attachment(names(replica), extraHosts(replica.service())));
    }
  }

  /** Returns the address from which clients connect. */
  public Address gateway() {
    return gateway;
  }

  public Address address(Replica replica) {
    return addresses.get(replica.name());
  }

  Attachment attachment(Replica replica) {
    return attachments.get(replica.name());
  }

  static Map<String, JsonNode> networks(ComposeService service) {
    Map<String, JsonNode> named = ComposeValues.entries(service.keys().path("networks"));
    Optional<String> mode = service.text("network_mode");
    if (named.isEmpty() && !mode.equals(Optional.of("none"))) {
      named.put(mode.orElse(DEFAULT), JsonNodeFactory.instance.objectNode());
    }
    return named;
  }

  private Address subnet(Collection<String> networks) {
    Stream<String> given =
        networks.stream()
            .flatMap(network -> definitions.path(network).at("/ipam/config").valueStream())
            .map(range -> range.path("subnet").asString(""));
    return Stream.concat(given, Stream.of(USUAL_SUBNET))
        .flatMap(text -> Address.parse(text).stream())
        .findFirst()
        .orElseThrow();
  }

  private void takeFixedAddress(Replica replica) {
    String service = replica.service().name();
    networks(replica.service())
        .forEach((network, settings) -> {
          ComposeValues.text(settings.path("ipv4_address"))
              .ifPresent(text -> {
                Optional<Address> address =
                    Address.parse(text + "/" + subnet(List.of(network)).prefixBits());
                if (address.isEmpty() || !taken.add(address.get().bits())) {
                  throw new IllegalArgumentException(
                      "service %s needs an 'ipv4_address' that no other container has, not '%s'"
                          .formatted(service, text));
                }
                if (addresses.put(replica.name(), address.get()) != null) {
                  throw new NotSimulatedException(service, "'ipv4_address' in several networks");
                }
              });
        });
  }

  private Address takeFreeAddress(Replica replica, int first) {
    Address subnet = subnet(networks(replica.service()).keySet());
    int bits = subnet.bits() + first;
    while (!taken.add(bits)) {
      bits++;
    }
    return new Address(bits, subnet.prefixBits());
  }

  private Map<String, List<String>> names(Replica replica) {
    ComposeService service = replica.service();
    List<String> everywhere =
        new ArrayList<>(
            List.of(
                service.text("container_name").orElse("ordeal-" + replica.name()),
                service.name(),
                replica.hostName(),
                replica.id()));
    service
        .text("domainname")
        .ifPresent(domain -> everywhere.add(replica.hostName() + "." + domain));
    replicas.stream()
        .flatMap(other -> ComposeValues.texts(other.service().keys().path("links")).stream())
        .filter(link -> link.startsWith(service.name() + ":"))
        .forEach(link -> everywhere.add(link.substring(link.indexOf(':') + 1)));
    Map<String, List<String>> names = new TreeMap<>();
    networks(service)
        .forEach((network, settings) ->
            names.put(
                definitions.path(network).path("name").asString("ordeal_" + network),
                Stream.concat(
                        everywhere.stream(), ComposeValues.texts(settings.path("aliases")).stream())
                    .toList()));
    return names;
  }

  private Map<String, InetAddress> extraHosts(ComposeService service) {
    Map<String, InetAddress> hosts = new TreeMap<>();
    ComposeValues.entries(service.keys().path("extra_hosts"))
        .forEach((key, value) -> {
          String entry =
              key
                  + ComposeValues.texts(value).stream()
                      .findFirst()
                      .map(address -> "=" + address)
                      .orElse("");
          String[] parts = entry.split("[:=] *", 2);
          hosts.put(
              parts[0],
              Address.parse(parts[parts.length - 1] + "/32")
                  .or(() -> Optional.of(gateway).filter(any -> entry.endsWith("host-gateway")))
                  .orElseThrow(() ->
                      new NotSimulatedException(service.name(), "'extra_hosts: " + entry + "'"))
                  .inet());
        });
    return hosts;
  }
}
