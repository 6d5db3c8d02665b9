package dev.ordeal.recovery.overlaps;

/** What has become of an overlap. */
public enum OverlapFate {
  /** Its call did not come, or its request did not wait for the reply. */
  NOT_MET,
  /** Its service has not begun with the copy, perhaps because it has only one worker. */
  QUEUED,
  /** Its request cannot be sent twice, even one at a time. */
  ONE_TIME_TOKEN,
  /** The tests no longer pass, as when they stumble over what an interrupted run has left. */
  LEFT_DATA,
  /** The tests no longer pass after a server error that came while requests overlapped. */
  STUCK,
  SOUND,
  /** No order explained it, but it did not do the same harm again. */
  SEEN_ONCE,
  HARMFUL;

  /** Returns whether the tests no longer pass on this copy of the stack. */
  public boolean spoilsCopy() {
    return this == LEFT_DATA || this == STUCK;
  }

  public boolean hasVerdict() {
    return compareTo(SOUND) >= 0;
  }
}
