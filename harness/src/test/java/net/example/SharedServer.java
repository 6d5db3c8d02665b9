package net.example;

import org.testcontainers.containers.GenericContainer;

/** A singleton container from another module's jar. */
public final class SharedServer {
  public static final GenericContainer<?> CONTAINER =
      new GenericContainer<>("debian:bookworm-slim").withCommand("sleep", "999");

  static {
    CONTAINER.start();
  }

  private SharedServer() {}
}
