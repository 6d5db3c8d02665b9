package dev.ordeal.environments.local.link;

import java.net.InetSocketAddress;
import java.util.Objects;

/**
 * Describes one link: who connects to whom, and the addresses at both ends.
 *
 * @param direction from the connecting side to the listening node
 * @param port the name of the port
 * @param front the address to connect to
 * @param back the address on which the node listens
 * @param backlog how many connections the kernel queues before the link accepts them
 */
public record LinkPlan(
    Direction direction,
    String port,
    InetSocketAddress front,
    InetSocketAddress back,
    int backlog) {

  /**
   * A backlog for links that will be cut: small, because a silent link must fill it, but enough for
   * a node that opens several connections at once.
   */
  public static final int FEW = 6;

  /** A backlog for links with many clients. */
  public static final int MANY = 64;

  /** Rejects missing parts. */
  public LinkPlan {
    Objects.requireNonNull(direction, "direction");
    Objects.requireNonNull(port, "port");
    Objects.requireNonNull(front, "front");
    Objects.requireNonNull(back, "back");
  }
}
