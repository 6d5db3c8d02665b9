package dev.ordeal.environments;

/** A way in which a simulated run has saved work. A search checks that none changes a result. */
public enum Shortcut {
  /** The clients had classes that are kept for later runs. */
  CLIENT_CLASSES,
  /** A node or a test had classes that are kept for later processes. */
  KEPT_CLASSES,
  /** A process got the classes of an earlier one. */
  REUSED_CLASSES,
  /** A container started from the disk of an earlier first boot. */
  KEPT_DISKS,

  /** A container's Java program ran in the JVM simulator. */
  HOSTED_JAVA,

  /** A container started {@code java}, and its own JVM was not left as it is. */
  TUNED_JAVA,
  /** The world's setting {@code shortcuts} changed something, such as the pace of polling. */
  WORLD
}
