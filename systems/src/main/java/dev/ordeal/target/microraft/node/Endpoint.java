package dev.ordeal.target.microraft.node;

import io.microraft.RaftEndpoint;

/**
 * A member, as the library knows it.
 *
 * @param name the name of its node
 */
record Endpoint(String name) implements RaftEndpoint {
  @Override
  public Object getId() {
    return name;
  }
}
