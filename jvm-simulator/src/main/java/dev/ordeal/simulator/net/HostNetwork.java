package dev.ordeal.simulator.net;

import dev.ordeal.simulator.thread.CurrentLoop;
import dev.ordeal.simulator.thread.ThreadLoop;
import dev.ordeal.simulator.thread.ThreadOwner;
import java.io.IOException;
import java.net.BindException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The network of one host, as its kernel has it: ports, connections and links to other hosts. */
public final class HostNetwork {
  /** How many bytes may be sent before the other side reads them, unless that is set. */
  public static final int USUAL_WINDOW = 1 << 20;

  /** The address at which a host reaches only itself. */
  public static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  /** The file with the names of hosts. */
  public static final String HOSTS = "/etc/hosts";

  private static final String RESOLVER = "/etc/resolv.conf";

  /** Where resolvers other than the JDK's, such as Netty's, find hosts and name servers. */
  public static final List<String> NAME_FILES = List.of(HOSTS, RESOLVER);

  private static final int FIRST_FREE_PORT = 40_000;
  private static final int LAST_PORT = 65_535;

  /** A process that uses a host's network. */
  public interface User {
    /** Returns the network of the process's host. */
    HostNetwork network();
  }

  /** A host that has connected to a port of this one. */
  public record Caller(String host, int port) {}

  /** The ends of a TCP connection that this host takes to be open. */
  public record OpenConnection(InetSocketAddress local, InetSocketAddress remote) {}

  private final Internet internet;
  private final String name;
  private final int index;
  private final HostNames names = new HostNames(this);
  private InetAddress address;
  private int prefixBits = 24;
  private final List<Link> links = new ArrayList<>();
  private final List<Binding> bindings = new ArrayList<>();
  private final List<Listener> listeners = new ArrayList<>();
  private final List<Endpoint> endpoints = new ArrayList<>();
  private final List<DatagramPort> datagramPorts = new ArrayList<>();
  private final HostPorts ports = new HostPorts(endpoints);
  private final List<Caller> callers = new ArrayList<>();
  private final List<InetAddress> formerAddresses = new ArrayList<>();
  private final Map<String, Long> attempts = new TreeMap<>();
  private long endedAtNanos;
  private int nextPort = FIRST_FREE_PORT;
  private boolean down;
  private int window = USUAL_WINDOW;
  private boolean splitsPackets;
  private boolean backsOff = true;
  private boolean probesClients;
  private boolean isProbedByClients;
  private boolean hadLateNoRoute;
  private Map<String, String> nameFiles = Map.of();

  HostNetwork(Internet internet, String name, int index, InetAddress address) {
    this.internet = internet;
    this.name = name;
    this.index = index;
    this.address = address;
  }

  /**
   * Returns the network of the running process.
   *
   * @throws IllegalStateException outside of a simulation
   */
  static HostNetwork here() {
    ThreadLoop loop = CurrentLoop.inside();
    if (loop == null || loop.current() == null) {
      throw new IllegalStateException(
          "thread " + Thread.currentThread().getName() + " uses the network, but is not simulated");
    }
    return ((User) loop.current().owner()).network();
  }

  /** Returns the host's name. */
  public String name() {
    return name;
  }

  /** Returns the host's only address besides the loopback address. */
  public InetAddress address() {
    return address;
  }

  /** Moves the host to another address and subnet, before it runs a program. */
  public void setAddress(InetAddress other, int bitsOfSubnet) {
    address = other;
    prefixBits = bitsOfSubnet;
  }

  /** Gives a stopped host another address. Nothing answers at the old one any more. */
  public void moveTo(InetAddress other) {
    formerAddresses.add(address);
    address = other;
  }

  boolean hasLeft(InetAddress former) {
    return formerAddresses.contains(former);
  }

  Internet internet() {
    return internet;
  }

  long endedAtNanos() {
    return endedAtNanos;
  }

  /** Returns the length of its subnet's prefix. */
  public int prefixBits() {
    return prefixBits;
  }

  /** Returns its names, and those that it can resolve. */
  public HostNames names() {
    return names;
  }

  /** Returns the address of a host by its name; null if there is none. */
  public InetAddress lookup(String host) {
    return names.addressesOf(host).stream().findFirst().orElse(null);
  }

  /** Returns the name of the host with this address; null if there is none. */
  public String nameOf(InetAddress of) {
    return internet.nameOf(of);
  }

  /** Returns whether a program listens on the port. */
  public boolean listens(int port) {
    return listeners.stream().anyMatch(listener -> listener.port() == port);
  }

  /** Returns the TCP ports that other hosts can connect to, in ascending order. */
  public List<Integer> openPorts() {
    return listeners.stream()
        .filter(listener -> listener.isAt(address))
        .map(Listener::port)
        .distinct()
        .toList();
  }

  /** Returns the number of connections that are open or half open. */
  public int connections() {
    return endpoints.size();
  }

  /** Sets how many unread bytes a new connection takes at first, unless its buffers are set. */
  public void setWindow(int bytes) {
    window = bytes;
  }

  HostPorts ports() {
    return ports;
  }

  int window() {
    return window;
  }

  /** Lets some writes of its programs travel in several packets, so that reads are short. */
  public void splitPackets() {
    splitsPackets = true;
  }

  boolean splitsPackets() {
    return splitsPackets;
  }

  /**
   * Sets whether TCP doubles its wait after each retry, as it does unless told otherwise. Without
   * that, all connections go on 200 ms after a heal.
   */
  public void setBackOff(boolean on) {
    backsOff = on;
  }

  /** Gives the connections that it accepts from now on a short keep-alive. */
  public void probeClients() {
    probesClients = true;
  }

  boolean probesClients() {
    return probesClients;
  }

  /** Gives the other ends of those connections a short keep-alive. */
  public void letClientsProbe() {
    isProbedByClients = true;
  }

  boolean isProbedByClients() {
    return isProbedByClients;
  }

  /** Returns the names of all hosts, in the form of {@link #HOSTS}. */
  public String hostsText() {
    return all().stream()
        .map(host -> host.address().getHostAddress() + " " + host.name() + "\n")
        .collect(Collectors.joining("", "127.0.0.1 localhost\n", ""));
  }

  /**
   * Writes the {@link #NAME_FILES} of these hosts' Java programs: the hosts file, and one beside
   * it.
   */
  public void publishNames(Path hosts) throws IOException {
    Files.writeString(hosts, hostsText());
    Path resolver = hosts.resolveSibling(hosts.getFileName() + "-resolver");
    Files.writeString(resolver, "nameserver " + NameServer.ADDRESS + "\n");
    Map<String, String> files = Map.of(HOSTS, hosts.toString(), RESOLVER, resolver.toString());
    all().forEach(host -> host.nameFiles = files);
  }

  /** Returns what its Java programs read in place of one of the {@link #NAME_FILES}. */
  public String nameFile(String path) {
    return nameFiles.getOrDefault(path, path);
  }

  boolean backsOff() {
    return backsOff;
  }

  /** Lets the connections that have backed off try again now. */
  public void retransmit() {
    if (backsOff) {
      links.forEach(Link::resumeSenders);
      endpoints.forEach(Endpoint::repeatHandshake);
    }
  }

  /** Reserves an address for a TCP socket: any address for null, and a free port for 0. */
  Binding bind(InetSocketAddress wanted, SocketOptionValues options) throws BindException {
    InetAddress at = wanted == null ? null : wanted.getAddress();
    int port = wanted == null || wanted.getPort() == 0 ? freePort() : wanted.getPort();
    if (at != null && !has(at)) {
      throw new BindException("Cannot assign requested address: " + at);
    }
    Binding binding = new Binding(this, new InetSocketAddress(at, port), options);
    checkFree(binding);
    bindings.add(binding);
    return binding;
  }

  private void checkFree(Binding binding) throws BindException {
    if (bindings.stream().anyMatch(binding::conflictsWith)) {
      throw new BindException("Address already in use");
    }
  }

  void released(Binding binding) {
    bindings.remove(binding);
  }

  Listener listen(Binding binding, int backlog) throws BindException {
    checkFree(binding);
    binding.markListening();
    Listener listener = new Listener(this, binding, backlog);
    listeners.add(listener);
    listeners.sort(Comparator.comparingInt(Listener::port));
    return listener;
  }

  void closed(Listener listener) {
    listeners.remove(listener);
  }

  int freePort() {
    do {
      nextPort = nextPort == LAST_PORT ? FIRST_FREE_PORT : nextPort + 1;
    } while (bindings.stream().anyMatch(binding -> binding.address().getPort() == nextPort)
        || datagramPorts.stream().anyMatch(port -> port.local().getPort() == nextPort));
    return nextPort;
  }

  /** Returns who gets a connection; null if nobody. Those who share a port each get some. */
  Listener listener(InetSocketAddress at, int clientPort) {
    List<Listener> found = listeners.stream().filter(each -> each.address().equals(at)).toList();
    if (found.isEmpty()) {
      found =
          listeners.stream()
              .filter(each -> each.port() == at.getPort() && each.isAt(at.getAddress()))
              .toList();
    }
    return found.isEmpty() ? null : found.get(clientPort % found.size());
  }

  void accepted(HostNetwork client, int port) {
    if (client != this
        && callers.stream().noneMatch(each -> each.port == port && each.host.equals(client.name))) {
      callers.add(new Caller(client.name, port));
    }
  }

  /** Returns the other hosts that have ever completed a TCP handshake with it. */
  public List<Caller> callers() {
    return List.copyOf(callers);
  }

  public List<OpenConnection> openConnections() {
    return endpoints.stream()
        .filter(each -> each.isConnected() && !each.isInputOver() && each.failure().isEmpty())
        .map(each -> new OpenConnection(each.local(), each.remote()))
        .toList();
  }

  /** Returns how often its programs have begun to connect to each address. */
  public Map<String, Long> attempts() {
    return new TreeMap<>(attempts);
  }

  void attempted(InetAddress to) {
    attempts.merge(to.getHostAddress(), 1L, Long::sum);
  }

  void opened(Endpoint endpoint) {
    endpoints.add(endpoint);
  }

  void closed(Endpoint endpoint) {
    endpoints.remove(endpoint);
  }

  /** Returns the host at this address as this one sees it; null if there is none. */
  HostNetwork find(InetAddress at) {
    HostNetwork found = route(at);
    return found == null || found.hasLeft(at) ? null : found;
  }

  /** The same, but also the host that has left this address. */
  HostNetwork route(InetAddress at) {
    HostNetwork found = at.isLoopbackAddress() || at.isAnyLocalAddress() ? this : internet.find(at);
    return found != null && names.sees(found) ? found : null;
  }

  /** Returns whether an address is one of this host's, or the wildcard address. */
  public boolean has(InetAddress at) {
    return find(at) == this;
  }

  /** Returns the source address that this host uses for a destination. */
  InetAddress addressTowards(InetAddress to) {
    if (!to.isLoopbackAddress()) {
      return address;
    }
    return to instanceof Inet6Address ? to : LOOPBACK;
  }

  boolean isBroadcast(InetAddress at) {
    int asked = ByteBuffer.wrap(at.getAddress()).getInt();
    int ofSubnet = ByteBuffer.wrap(address.getAddress()).getInt() | (-1 >>> prefixBits);
    return !(at instanceof Inet6Address) && (asked == -1 || asked == ofSubnet);
  }

  /** Returns all hosts of the network, this one too. */
  public List<HostNetwork> all() {
    return internet.hosts();
  }

  /** Returns its UDP sockets that are bound. */
  List<DatagramPort> datagramPorts() {
    return datagramPorts;
  }

  Link to(HostNetwork other) {
    return links.get(other.index);
  }

  List<Link> links() {
    return links;
  }

  // ---- what happens to the host

  /** Closes all sockets, as the kernel does when a process ends. */
  public void processEnded() {
    endedAtNanos = internet.now();
    close(any -> true);
  }

  /** Closes the sockets of one among several processes. */
  public void processEnded(ThreadOwner process) {
    close(socket -> socket.isOf(process));
  }

  private void close(Predicate<SocketOptionValues> ends) {
    for (Listener listener : List.copyOf(listeners)) {
      if (ends.test(listener.options())) {
        listener.close();
      }
    }
    for (Endpoint endpoint : List.copyOf(endpoints)) {
      if (ends.test(endpoint.options())) {
        endpoint.close(false);
      }
    }
    bindings.removeIf(binding -> ends.test(binding.options()));
    datagramPorts.removeIf(port -> ends.test(port.options()));
  }

  /** Forgets all sockets without a word to anybody, as a machine without power. */
  public void powerOff() {
    setDown(true);
    List.copyOf(listeners).forEach(Listener::vanish);
    List.copyOf(endpoints).forEach(Endpoint::vanish);
    bindings.clear();
    listeners.clear();
    endpoints.clear();
    datagramPorts.clear();
  }

  /** Answers packets again; those of old connections with a reset. */
  public void powerOn() {
    if (down) {
      setDown(false);
    }
  }

  private void setDown(boolean isDown) {
    down = isDown;
    for (int i = 0; i < links.size(); i++) {
      HostNetwork other = internet.hostAt(i);
      boolean closed = isDown || other.down;
      links.get(i).setDown(closed);
      other.links.get(index).setDown(closed);
      if (isDown) {
        links.get(i).forget();
      }
    }
  }

  /** Cuts or heals the direction from this host to another. */
  public void setCut(HostNetwork to, boolean cut) {
    to(to).setCut(cut);
  }

  /** Returns whether the direction to another host is cut. */
  public boolean isCut(HostNetwork to) {
    return to(to).isCut();
  }

  /**
   * Slows packets to another host and loses some, which TCP then sends again.
   *
   * @param delay in nanoseconds, added to the usual time
   * @param jitter the most that is added at random, in nanoseconds
   * @param loss the probability of a loss, 0 to 1
   */
  public void impair(HostNetwork to, long delay, long jitter, double loss) {
    to(to).impair(delay, jitter, loss);
  }

  /**
   * Repeats and reorders datagrams to another host. TCP hides both.
   *
   * @param duplication the probability that a datagram arrives twice, 0 to 1
   * @param reordering the probability that a datagram is delayed, so that others overtake it
   * @param longer the longest such delay, in nanoseconds
   */
  public void disorder(HostNetwork to, double duplication, double reordering, long longer) {
    to(to).disorder(duplication, reordering, longer);
  }

  /** Returns whether its programs have sent a datagram to another host. */
  public boolean hasSentDatagrams() {
    return links.stream().anyMatch(link -> link != to(this) && link.hasCarriedDatagrams());
  }

  /** Returns whether a program's packet was under way between two hosts after this time. */
  public boolean hasTrafficAfter(long nanos, HostNetwork other) {
    return to(other).wasUsedAfter(nanos) || other.to(this).wasUsedAfter(nanos);
  }

  /** Sends a packet to another host; runs the task there if it arrives. */
  public void probe(HostNetwork to, Runnable arrived) {
    to(to).probe(arrived);
  }

  /** Sends a packet to an address; returns whether an answer came in time. */
  public boolean reaches(InetAddress at, long timeoutMillis) throws IOException {
    HostNetwork other = find(at);
    if (other == null) {
      return false;
    }
    boolean[] answered = {false};
    Waiters answer = new Waiters();
    probe(
        other,
        () ->
            other.probe(
                this,
                () -> {
                  answered[0] = true;
                  answer.changed();
                }));
    long deadline = CurrentLoop.get().later(Math.max(1, timeoutMillis * 1_000_000));
    while (!answered[0] && answer.await(deadline)) {
      // Woken for another reason.
    }
    return answered[0];
  }

  /** Returns whether this host has a connection to another. */
  public boolean isConnectedTo(HostNetwork other) {
    return endpoints.stream().anyMatch(endpoint -> endpoint.isConnectedTo(other));
  }

  /** Resets all connections between this host and another. */
  public int resetConnections(HostNetwork other) {
    int count = 0;
    for (Endpoint endpoint : List.copyOf(endpoints)) {
      if (endpoint.isConnectedTo(other)) {
        endpoint.reset();
        count++;
      }
    }
    return count;
  }

  @Override
  public String toString() {
    return name;
  }

  void foundNoRoute(boolean isLate) {
    hadLateNoRoute = isLate;
  }

  /**
   * Returns whether its last "no route to host" had to wait for an ARP entry to expire. Linux draws
   * that time at random.
   */
  public boolean hadLateNoRoute() {
    return hadLateNoRoute;
  }
}
