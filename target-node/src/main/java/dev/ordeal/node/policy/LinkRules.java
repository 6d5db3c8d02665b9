package dev.ordeal.node.policy;

/** Decides which incarnations of a peer a node accepts messages from. */
@FunctionalInterface
public interface LinkRules {

  /**
   * Accepts the latest known incarnation and newer ones. A lower incarnation is an earlier process
   * of the peer, or a peer that has lost its disk and may have forgotten a promise.
   */
  LinkRules CORRECT = (known, incarnation) -> incarnation >= known;

  /**
   * Whether to accept messages of a peer.
   *
   * @param known the highest known incarnation of the peer
   * @param incarnation the incarnation that sends
   */
  boolean accepts(long known, long incarnation);
}
