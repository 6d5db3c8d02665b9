package dev.ordeal.environments.local;

import dev.ordeal.environments.EnvironmentException;
import dev.ordeal.environments.local.link.Direction;
import dev.ordeal.environments.local.link.LinkPlan;
import dev.ordeal.harness.target.Port;
import dev.ordeal.nemesis.Grudge;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/**
 * Assigns addresses to a cluster, from a block 127.B.0.0/16 that no other trial uses.
 *
 * <ul>
 *   <li>node i listens on 127.B.0.i;
 *   <li>node i reaches node j through the link at 127.B.i.j;
 *   <li>clients reach the node that they use, node j, through the link at 127.B.201.j;
 *   <li>the clients beside node i reach any other node j through the link at 127.B.(100+i).j;
 *   <li>127.B.255.255 is bound on each of the target's ports to reserve the block; another trial
 *       that cannot bind it takes the next block. Targets with different ports never collide.
 * </ul>
 *
 * Every address uses the target's own ports.
 */
final class LoopbackBlock implements AutoCloseable {
  /** The name of the connecting side on links for clients. */
  static final String CLIENT = "client";

  /** More than anyone runs on one machine; addresses from 101 up have other uses. */
  static final int MOST_NODES = 100;

  private static final int BESIDE = 100;
  private static final int CLIENTS = 201;
  private static final int FIRST_BLOCK = 16;
  private static final int LAST_BLOCK = 239;

  private final int block;
  private final List<String> nodes;
  private final List<Port> ports;
  private final List<ServerSocket> held;

  private LoopbackBlock(int block, List<String> nodes, List<Port> ports, List<ServerSocket> held) {
    this.block = block;
    this.nodes = List.copyOf(nodes);
    this.ports = List.copyOf(ports);
    this.held = held;
  }

  /**
   * Reserves the first block in which all addresses of the cluster are free.
   *
   * @throws EnvironmentException if there is none; the message names an address that is in use
   */
  static LoopbackBlock take(List<String> nodes, List<Port> ports) throws EnvironmentException {
    IOException last = null;
    for (int block = FIRST_BLOCK; block <= LAST_BLOCK; block++) {
      List<ServerSocket> held = new ArrayList<>();
      LoopbackBlock candidate = new LoopbackBlock(block, nodes, ports, held);
      try {
        candidate.hold();
        candidate.tryAll();
        return candidate;
      } catch (IOException e) {
        candidate.close();
        last = e;
      }
    }
    throw new EnvironmentException(
        "no block of loopback addresses is free for this cluster: tried 127."
            + FIRST_BLOCK
            + ".0.0 to 127."
            + LAST_BLOCK
            + ".0.0; the last error: "
            + (last == null ? "" : last.getMessage())
            + ". Stop the program that listens on all addresses.",
        last);
  }

  private void hold() throws IOException {
    for (Port port : ports) {
      held.add(listen(new InetSocketAddress(dotted(255, 255), port.number())));
    }
  }

  /** Checks that all addresses are free, since an unrelated program may use a single one. */
  private void tryAll() throws IOException {
    for (LinkPlan link : links()) {
      listen(link.front()).close();
    }
    for (int node = 1; node <= nodes.size(); node++) {
      for (Port port : ports) {
        listen(new InetSocketAddress(dotted(0, node), port.number())).close();
      }
    }
  }

  private static ServerSocket listen(InetSocketAddress address) throws IOException {
    ServerSocket socket = new ServerSocket();
    try {
      socket.setReuseAddress(true);
      socket.bind(address, 1);
      return socket;
    } catch (IOException e) {
      socket.close();
      throw new IOException(
          address.getHostString() + ":" + address.getPort() + " (" + e.getMessage() + ")", e);
    }
  }

  /** Returns the block's number, B in 127.B.0.0. */
  int number() {
    return block;
  }

  /** Returns the names of the nodes, in order. */
  List<String> nodes() {
    return nodes;
  }

  /** Returns the address on which a node listens. */
  InetSocketAddress bind(String node, Port port) {
    return new InetSocketAddress(dotted(0, indexOf(node)), port.number());
  }

  /**
   * Returns the address that a node uses for a peer, which is that of their link. For the node
   * itself it is the address on which it listens.
   */
  InetSocketAddress dial(String from, String to, Port port) {
    return from.equals(to)
        ? bind(to, port)
        : new InetSocketAddress(dotted(indexOf(from), indexOf(to)), port.number());
  }

  /** Returns the address by which clients reach a node. */
  InetSocketAddress serve(String node, Port port) {
    return new InetSocketAddress(dotted(CLIENTS, indexOf(node)), port.number());
  }

  /** Returns the address by which the clients beside a node reach this or another one. */
  InetSocketAddress serve(String beside, String node, Port port) {
    return beside.equals(node)
        ? serve(node, port)
        : new InetSocketAddress(dotted(BESIDE + indexOf(beside), indexOf(node)), port.number());
  }

  /**
   * Returns all links: between all nodes for every port, since nodes may use each other's client
   * ports too, and from clients to each node for the client ports.
   */
  List<LinkPlan> links() {
    List<LinkPlan> links = new ArrayList<>();
    for (String to : nodes) {
      for (Port port : ports) {
        for (String from : nodes) {
          if (!from.equals(to)) {
            links.add(link(from, to, port, dial(from, to, port), LinkPlan.FEW));
            if (port.role() == Port.Role.CLIENT) {
              String clients = Grudge.clientsOf(from);
              links.add(link(clients, to, port, serve(from, to, port), LinkPlan.FEW));
            }
          }
        }
        if (port.role() == Port.Role.CLIENT) {
          links.add(link(CLIENT, to, port, serve(to, port), LinkPlan.MANY));
        }
      }
    }
    return links;
  }

  private LinkPlan link(String from, String to, Port port, InetSocketAddress front, int backlog) {
    return new LinkPlan(new Direction(from, to), port.name(), front, bind(to, port), backlog);
  }

  private int indexOf(String node) {
    int index = nodes.indexOf(node);
    if (index < 0) {
      throw new IllegalArgumentException("the cluster has no node " + node);
    }
    return index + 1;
  }

  private String dotted(int third, int fourth) {
    return "127." + block + "." + third + "." + fourth;
  }

  /** Releases the block. */
  @Override
  public void close() {
    for (ServerSocket socket : held) {
      try {
        socket.close();
      } catch (IOException e) {
        // The descriptor is released anyway, and the address with it.
      }
    }
    held.clear();
  }
}
