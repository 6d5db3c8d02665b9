package dev.ordeal.simulator.net;

import dev.ordeal.simulator.thread.ThreadLoop;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/** All hosts of a simulation and the links between them. */
public final class Internet {
  private static final int MOST_HOSTS = 250;

  private final ThreadLoop loop;
  private final SplittableRandom random;
  private final SplittableRandom orderOfNames;
  private final List<HostNetwork> hosts = new ArrayList<>();

  /** Creates a network without hosts; the seed decides how long packets travel. */
  public Internet(ThreadLoop loop, long seed) {
    this.loop = loop;
    this.random = new SplittableRandom(seed);
    this.orderOfNames = new SplittableRandom(~seed);
  }

  /** Adds a host; the first has the address 10.0.0.1. */
  public HostNetwork addHost(String name) {
    int index = hosts.size();
    if (index == MOST_HOSTS) {
      throw new IllegalStateException("a simulated network has at most " + MOST_HOSTS + " hosts");
    }
    byte[] address = {10, 0, 0, (byte) (index + 1)};
    try {
      HostNetwork host =
          new HostNetwork(this, name, index, InetAddress.getByAddress(name, address));
      hosts.add(host);
      List<Link> outgoing = new ArrayList<>();
      for (HostNetwork other : hosts) {
        Link out = new Link(loop, random.split(), host, other == host);
        outgoing.add(out);
        if (other != host) {
          Link back = new Link(loop, random.split(), other, false);
          back.pairWith(out);
          other.links().add(back);
        }
      }
      host.links().addAll(outgoing);
      return host;
    } catch (UnknownHostException e) {
      throw new IllegalStateException("four bytes are an address", e);
    }
  }

  /** Returns the host that has or had this address; null if there is none. */
  HostNetwork find(InetAddress address) {
    for (HostNetwork host : hosts) {
      if (host.address().equals(address) || host.hasLeft(address)) {
        return host;
      }
    }
    return null;
  }

  /** Returns the address of the host with this name; null if there is none. */
  public InetAddress lookup(String name) {
    for (HostNetwork host : hosts) {
      if (host.name().equals(name)) {
        return host.address();
      }
    }
    return null;
  }

  /** Returns the name of the host with this address; null if there is none. */
  public String nameOf(InetAddress address) {
    HostNetwork host = find(address);
    return host == null ? null : host.name();
  }

  long now() {
    return loop.now();
  }

  /** Returns the addresses of a name in a new order, as Docker's name server does. */
  List<InetAddress> shuffled(List<InetAddress> addresses) {
    List<InetAddress> all = new ArrayList<>(addresses);
    for (int i = all.size() - 1; i > 0; i--) {
      Collections.swap(all, i, orderOfNames.nextInt(i + 1));
    }
    return all;
  }

  List<HostNetwork> hosts() {
    return hosts;
  }

  HostNetwork hostAt(int index) {
    return hosts.get(index);
  }
}
