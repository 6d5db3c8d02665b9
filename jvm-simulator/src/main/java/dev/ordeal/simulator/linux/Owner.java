package dev.ordeal.simulator.linux;

/** The numbers of a user and a group. */
public record Owner(int user, int group) {
  public static final Owner ROOT = new Owner(0, 0);

  /** Runs the programs that are in no container, since some servers refuse to run as root. */
  static final Owner ORDINARY = new Owner(Kernel.USER, Kernel.USER);
}
