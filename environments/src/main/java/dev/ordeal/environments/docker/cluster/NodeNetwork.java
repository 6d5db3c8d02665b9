package dev.ordeal.environments.docker.cluster;

import dev.ordeal.harness.target.HostPort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * The network of one node: a container that runs {@code network.pl}, and whose network namespace
 * the node's process joins.
 *
 * <p>It runs from launch to close, whatever happens to the process. So the node keeps its address,
 * its published ports and its packet rules when it is killed, and the rules are in force before a
 * restarted process sends its first packet. Rules can also be changed, and probes received, while
 * the process is killed or paused.
 */
public final class NodeNetwork {
  public static final String PROGRAM = "ordeal-network";
  private static final Duration LIMIT = Duration.ofSeconds(8);

  private final Exec exec;
  private final String node;
  private final String container;
  private final List<String> addresses;
  private final int probePort;
  private final Map<Integer, HostPort> published;

  /**
   * Describes the network once its container runs.
   *
   * @param addresses one in each network of the node
   * @param published the address on this machine for each published port
   */
  public NodeNetwork(
      Exec exec,
      String node,
      String container,
      List<String> addresses,
      int probePort,
      Map<Integer, HostPort> published) {
    this.exec = exec;
    this.node = node;
    this.container = container;
    this.addresses = List.copyOf(addresses);
    this.probePort = probePort;
    this.published = Map.copyOf(published);
  }

  String node() {
    return node;
  }

  /** Returns the container's id; another container joins its network by it. */
  public String container() {
    return container;
  }

  /** Returns the node's IP address in the trial's network. */
  String address() {
    return addresses.get(0);
  }

  /** Returns the node's addresses in all of its networks. */
  List<String> addresses() {
    return addresses;
  }

  /** Returns the address on this machine for a published port. */
  HostPort published(int port) {
    return published.get(port);
  }

  /**
   * Makes published ports lead to the node's address in the trial's network, on which its process
   * listens. On a network of several machines, they arrive at another address.
   */
  void forwardPublishedPorts() {
    run(LIMIT, List.of("forward", address()));
  }

  /** Replaces all rules in one transaction; {@code network.pl} defines their syntax. */
  void apply(Collection<String> rules) {
    List<String> arguments = new ArrayList<>(List.of("rules"));
    arguments.addAll(rules);
    run(LIMIT, arguments);
  }

  /** Sends probes to each address and returns how many were sent, by address. */
  public Map<String, Integer> send(String nonce, int count, Collection<String> receivers) {
    List<String> arguments =
        new ArrayList<>(
            List.of("send", nonce, Integer.toString(count), Integer.toString(probePort)));
    arguments.addAll(receivers);
    Map<String, Integer> sent = new TreeMap<>();
    run(LIMIT, arguments).stream()
        .map(line -> line.split(" ", -1))
        .forEach(words -> sent.put(words[1], Integer.parseInt(words[2])));
    return sent;
  }

  /** Returns the probes with this nonce that have arrived so far. */
  public Heard heard(String nonce) {
    Map<String, Seen> probes = new TreeMap<>();
    Map<String, Long> dropped = new TreeMap<>();
    for (String line : run(LIMIT, List.of("heard", nonce, Integer.toString(probePort)))) {
      String[] words = line.split(" ", -1);
      if (words[0].equals("heard")) {
        long nanos = TimeUnit.MICROSECONDS.toNanos(Long.parseLong(words[3]));
        probes.put(words[1], new Seen(Integer.parseInt(words[2]), nanos));
      } else {
        dropped.put(words[1], Long.parseLong(words[2]));
      }
    }
    return new Heard(probes, dropped);
  }

  /** Waits until the node's process accepts a connection; returns false if it does not in time. */
  public boolean awaitAccepts(int port, Duration limit) {
    String seconds = Long.toString(Math.max(1, limit.toSeconds()));
    try {
      run(limit.plus(LIMIT), List.of("await", address(), Integer.toString(port), seconds));
      return true;
    } catch (Exec.ExecFailure nothingListens) {
      return false;
    }
  }

  private List<String> run(Duration limit, List<String> arguments) {
    List<String> command = new ArrayList<>(List.of(PROGRAM));
    command.addAll(arguments);
    return exec.run(container, limit, command);
  }

  /**
   * The packets that a node received.
   *
   * @param probes the probes that arrived, by the sender's address
   * @param dropped the packets that the current rule dropped, by the sender's address
   */
  public record Heard(Map<String, Seen> probes, Map<String, Long> dropped) {}

  /**
   * The probes that arrived from one sender.
   *
   * @param count their number
   * @param fastestNanos the travel time of the fastest
   */
  record Seen(int count, long fastestNanos) {}
}
