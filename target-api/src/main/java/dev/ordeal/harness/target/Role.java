package dev.ordeal.harness.target;

import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Some nodes of a system that run the same program, such as its three Kafka brokers.
 *
 * @param name the name of the role and of its node; if it has several, they are name1, name2 and so
 *     on
 * @param target says how they are started; it sees a cluster of these nodes only
 */
public record Role(String name, int nodes, Target target) {

  /** Rejects a name that no host can have, and a role without nodes. */
  public Role {
    Objects.requireNonNull(target, "target");
    if (!name.matches("[a-z]([a-z0-9-]{0,30}[a-z0-9])?")) {
      throw new IllegalArgumentException(
          "a role's name is a host name of a-z, 0-9 and hyphens, not '" + name + "'");
    }
    if (nodes < 1) {
      throw new IllegalArgumentException("role " + name + " needs at least 1 node, not " + nodes);
    }
  }

  /** Returns the names of its nodes, which are their host names too. */
  public List<String> nodeNames() {
    return nodes == 1
        ? List.of(name)
        : IntStream.rangeClosed(1, nodes).mapToObj(number -> name + number).toList();
  }

  /** Returns the same nodes under another name. */
  public Role named(String other) {
    return new Role(other, nodes, target);
  }
}
