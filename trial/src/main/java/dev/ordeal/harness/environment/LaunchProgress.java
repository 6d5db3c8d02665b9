package dev.ordeal.harness.environment;

/** Hears how a launch gets on while it takes minutes, as when images are built first. */
@FunctionalInterface
public interface LaunchProgress {
  /** Ignores everything. */
  LaunchProgress NONE = (step, detail) -> {};

  /**
   * Called for each new detail, from any thread; must not block.
   *
   * @param step the step at hand, such as {@code building image ordeal/paxos:1, step 2 of 5}
   * @param detail the latest news of that step, such as the last line that a build printed
   */
  void at(String step, String detail);
}
