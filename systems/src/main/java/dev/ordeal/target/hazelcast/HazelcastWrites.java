package dev.ordeal.target.hazelcast;

/** What the members do with a write whose outcome was lost, such as with a dying leader. */
enum HazelcastWrites {
  /** They report that nobody knows: it is executed at most once. */
  ONCE,
  /** They send it again, which is Hazelcast's default: it may be executed twice. */
  REPEATED
}
