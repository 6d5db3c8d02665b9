package dev.ordeal.nemesis;

import java.util.Locale;

/** Something that an environment can do to a cluster; each fault states what it needs. */
public enum Capability {
  /** Drop what some nodes send to others, in any direction: {@link Cluster#cut}. */
  PARTITION,
  /** Do the same to what the clients beside one node send to other nodes. */
  PARTITION_CLIENTS,
  /** End a process at once and start it again with its data: {@link Cluster#kill}. */
  KILL,
  /** Ask a process to end, and start it again with its data: {@link Cluster#shutDown}. */
  SHUTDOWN,
  /** End one program of a node that runs several: {@link Cluster#killProgram}. */
  PROGRAM,
  /** End a process and start it again in a later version: {@link Cluster#upgrade}. */
  UPGRADE,
  /** Stop a process in its tracks and let it go on: {@link Cluster#pause}. */
  PAUSE,
  /** Delay what nodes send to each other: {@link Cluster#impair}. */
  DELAY,
  /** Lose some of it. */
  LOSS,
  /** Deliver some of it twice. */
  DUPLICATE,
  /** Let some of it be overtaken. */
  REORDER,
  /** Change bytes of it. */
  CORRUPT,
  /** Make fsync slow: {@link Cluster#spoil}. */
  DISK_SLOW,
  /** Refuse to store more bytes. */
  DISK_FULL,
  /** Let an fsync fail. */
  DISK_EIO,
  /** Flip a bit of stored data, and restore it. */
  DISK_FLIP,
  /** Truncate stored data. */
  DISK_TRUNCATE,
  /** Let clocks jump ahead, drift, and stand still in turns: {@link Cluster#skew}. */
  CLOCK,
  /** Set the time of day wrong, without any other effect on clocks: {@link Cluster#skew}. */
  WALL_CLOCK,
  /**
   * Cut a machine's power, so that it loses what was not forced to disk: {@link Cluster#powerOff}.
   */
  POWER,
  /**
   * Remove a node from the members of the cluster, and let it join again: {@link Cluster#leave}.
   */
  LEAVE,
  /** End a process and delete its data: {@link Cluster#wipe}. */
  WIPE,
  /** Run nodes on several machines, of which faults can hit one as a whole. */
  MACHINES,
  /**
   * Heal only some nodes at the end, and see whether those serve without the others: {@link Heal}.
   */
  HEAL_CORE,
  /** Break the connections of a node: {@link Cluster#reset}. */
  RESET,
  /** Do what an operator does: {@link Cluster#act}. */
  ACTION,
  /** Stop one thread of a process and let it go on: {@link Cluster#pauseThread}. */
  PAUSE_THREAD,
  /** Give a file a content that it had earlier. */
  DISK_OLDER;

  /** Returns the word used on the command line and in messages. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
