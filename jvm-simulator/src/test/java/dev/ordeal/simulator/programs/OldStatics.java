package dev.ordeal.simulator.programs;

/** Has nothing that Java 1.4 lacked, so a test can mark its class file as that old. */
@SuppressWarnings({"InterfaceWithOnlyStatics", "MutablePublicArray"})
public interface OldStatics {
  /** Its initialiser has a branch. */
  int[] COUNT = new int[System.getProperty("java.home") == null ? 2 : 1];
}
