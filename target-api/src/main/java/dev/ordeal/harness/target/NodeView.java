package dev.ordeal.harness.target;

import java.util.List;
import java.util.OptionalLong;

/** What a target needs to know to launch a node: its place in the cluster and its addresses. */
public interface NodeView {

  /** Where the process of a node runs. */
  enum World {
    /** On this machine, beside the harness, as a process of this user. */
    LOCAL,
    /** In a container made from {@link Target#image}. */
    CONTAINER
  }

  /** Returns where the process will run. */
  World world();

  /** Returns a name for the whole cluster, unique to the trial: letters, digits and hyphens. */
  String cluster();

  /** Returns the name of the node to launch. */
  String node();

  /** Returns the names of all nodes, in order. */
  List<String> nodes();

  /**
   * Returns the number of the {@link MembershipTarget#changeMembers change} that adds this node to
   * a running cluster; empty for its first members.
   */
  default OptionalLong joinsAt() {
    return OptionalLong.empty();
  }

  /** Returns the address that the node must listen on for the named port. */
  HostPort bind(String port);

  /** Returns the address at which this node reaches the named port of a peer. */
  HostPort dial(String peer, String port);

  /**
   * Returns the address to configure for a port of any node, this one included: {@link #bind} for
   * itself and {@link #dial} for a peer. For systems in which each node lists all members.
   */
  default HostPort address(String member, String port) {
    return member.equals(node()) ? bind(port) : dial(member, port);
  }

  /**
   * Returns the address at which clients reach a port of this node. For systems that tell clients
   * where the nodes are.
   */
  default HostPort advertise(String port) {
    return bind(port);
  }

  /**
   * Returns whether all nodes reach a node at the same address. On {@code local} they do not, since
   * every link has an address of its own there.
   */
  default boolean isAddressShared() {
    return world() == World.CONTAINER;
  }

  /**
   * Returns a hosts file for this node, with the name and address of every node. Needed by systems
   * whose nodes tell each other where they listen: they must do so by name, since on {@code local}
   * each node reaches the same peer at another address. Java programs take it as {@code
   * jdk.net.hosts.file}; others need {@link Launch#withPeersByName}.
   *
   * @param port a port that nodes use among themselves
   */
  default String hosts(String port) {
    StringBuilder lines = new StringBuilder();
    for (String member : nodes()) {
      lines.append(address(member, port).host()).append(' ').append(member).append('\n');
    }
    return lines.toString();
  }

  /** Returns the directory, in the node's own file system, that holds {@link Launch#files}. */
  String configDirectory();

  /** Returns the directory, in the node's own file system, whose content survives restarts. */
  String dataDirectory();
}
