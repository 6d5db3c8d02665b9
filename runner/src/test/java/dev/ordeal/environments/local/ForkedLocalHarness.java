package dev.ordeal.environments.local;

import dev.ordeal.nemesis.Capability;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Is a harness of its own, to be killed by a test: launches a cluster and waits. */
final class ForkedLocalHarness {
  private ForkedLocalHarness() {}

  /** Takes the name of the cluster, and what its faults need. */
  public static void main(String[] args) throws Exception {
    Set<Capability> faults =
        Stream.of(args).skip(1).map(Capability::valueOf).collect(Collectors.toSet());
    try (TinyTrial trial = new TinyTrial(args[0], List.of("n1", "n2"), faults)) {
      System.out.println("launched " + trial.name);
      Thread.currentThread().join();
    }
  }

  /** Starts it; its standard output and error are one stream. */
  static Process start(String... arguments) throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String classes = System.getProperty("java.class.path");
    List<String> command =
        new ArrayList<>(List.of(java, "-cp", classes, ForkedLocalHarness.class.getName()));
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command).redirectErrorStream(true).start();
  }
}
