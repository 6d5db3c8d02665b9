package dev.ordeal.environments;

/** A process, container, network or directory that a trial left behind when its harness died. */
public interface Leftover {

  /** Describes it, such as {@code process 4711 (n3 of trial-…)}. */
  String words();

  /**
   * Removes it; does nothing if it is gone already.
   *
   * @throws EnvironmentException if it cannot be removed
   */
  void remove() throws EnvironmentException;
}
