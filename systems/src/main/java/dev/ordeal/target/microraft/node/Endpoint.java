package dev.ordeal.target.microraft.node;

import io.microraft.RaftEndpoint;

/**
 * A member, as the library knows it.
 *
 * @param name the name of its node; the library wants a new name for a new disk, so one that joins
 *     has the number of that change too, as in {@code n3~2}
 */
record Endpoint(String name) implements RaftEndpoint {
  @Override
  public Object getId() {
    return name;
  }

  static String nodeOf(RaftEndpoint member) {
    String name = (String) member.getId();
    return name.contains("~") ? name.substring(0, name.indexOf('~')) : name;
  }

  /** Returns the first member on the same node. */
  static Endpoint firstAt(RaftEndpoint member) {
    return new Endpoint(nodeOf(member));
  }
}
