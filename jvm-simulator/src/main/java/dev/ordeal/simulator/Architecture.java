package dev.ordeal.simulator;

import java.util.Optional;
import java.util.stream.Stream;

/** A kind of processor on which Linux programs can be simulated. */
public enum Architecture {
  AMD64("amd64", "x86_64"),
  ARM64("arm64", "aarch64");

  private final String dockerName;
  private final String machine;

  Architecture(String dockerName, String machine) {
    this.dockerName = dockerName;
    this.machine = machine;
  }

  /** Takes either of its names. */
  public static Optional<Architecture> named(String name) {
    return Stream.of(values())
        .filter(each -> each.dockerName.equals(name) || each.machine.equals(name))
        .findFirst();
  }

  /** Returns this JVM's; empty on any other processor. */
  public static Optional<Architecture> current() {
    return named(System.getProperty("os.arch"));
  }

  /** Returns its name in the platform of an image. */
  public String dockerName() {
    return dockerName;
  }

  /** Returns what {@code uname -m} prints. */
  public String machine() {
    return machine;
  }
}
