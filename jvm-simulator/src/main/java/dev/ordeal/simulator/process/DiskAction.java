package dev.ordeal.simulator.process;

import java.io.IOException;

/** Something that is done to files later. */
@FunctionalInterface
public interface DiskAction {
  /** Does it. */
  void run() throws IOException;
}
