package dev.ordeal.simulator.linux;

/**
 * The times of a file, in nanoseconds since 1970: its atime, mtime and ctime.
 *
 * @param changed when its content or anything else about it was changed. No program can choose it.
 */
record Stamps(long accessed, long modified, long changed) {
  static Stamps all(long nanos) {
    return new Stamps(nanos, nanos, nanos);
  }

  /** Returns those after a change of a file's content, or of the names in a folder. */
  Stamps modifiedAt(long now) {
    return new Stamps(accessed, now, now);
  }

  /** Returns those after a change of the mode, the owner or a name of the file itself. */
  Stamps changedAt(long now) {
    return new Stamps(accessed, modified, now);
  }
}
