package dev.ordeal.environments.docker.compose;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.Network;
import dev.ordeal.environments.EnvironmentException;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A range of IPv4 or IPv6 addresses.
 *
 * @param owner what has it, in words
 */
record Subnet(InetAddress address, int prefix, String owner) {
  /** Reads a text such as {@code 10.5.0.0/16}; empty if it is something else. */
  static Optional<Subnet> parse(String text, String owner) {
    if (!text.matches("(\\d+(\\.\\d+){3}|\\p{XDigit}*:[\\p{XDigit}:]+)/\\d{1,3}")) {
      return Optional.empty();
    }
    String[] parts = text.split("/", -1);
    try {
      return Optional.of(
          new Subnet(InetAddress.getByName(parts[0]), Integer.parseInt(parts[1]), owner));
    } catch (IOException noAddress) {
      return Optional.empty();
    }
  }

  static List<Subnet> ofEngine(DockerClient client) {
    List<Subnet> all = new ArrayList<>();
    for (Network network : client.listNetworksCmd().exec()) {
      Stream.ofNullable(network.getIpam().getConfig())
          .flatMap(List::stream)
          .forEach(range ->
              parse(String.valueOf(range.getSubnet()), "network " + network.getName())
                  .ifPresent(all::add));
    }
    return all;
  }

  /** Returns the subnets that this machine is in, each with the machine's own address. */
  static List<Subnet> ofMachine() throws EnvironmentException {
    try {
      return NetworkInterface.networkInterfaces()
          .flatMap(device ->
              device.getInterfaceAddresses().stream()
                  .map(each ->
                      new Subnet(
                          each.getAddress(),
                          each.getNetworkPrefixLength(),
                          "interface " + device.getName())))
          .toList();
    } catch (IOException e) {
      throw new EnvironmentException(
          "cannot list the addresses of this machine: " + e.getMessage(), e);
    }
  }

  boolean overlaps(Subnet other) {
    byte[] ours = address.getAddress();
    byte[] theirs = other.address.getAddress();
    int free = ours.length * Byte.SIZE - Math.min(prefix, other.prefix);
    return ours.length == theirs.length
        && new BigInteger(1, ours).xor(new BigInteger(1, theirs)).bitLength() <= free;
  }
}
