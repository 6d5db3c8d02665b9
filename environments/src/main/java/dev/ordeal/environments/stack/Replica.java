package dev.ordeal.environments.stack;

import dev.ordeal.history.text.Sha256;

/** One container of a service, numbered from 1. */
public record Replica(ComposeService service, int number) {
  private static final int ID_DIGITS = 12;

  /** Returns its name in the logs of Compose, such as {@code db-1}. */
  public String name() {
    return service.name() + "-" + number;
  }

  /** Stands for the id that Docker draws. */
  public String id() {
    return Sha256.hex(name()).substring(0, ID_DIGITS);
  }

  public String hostName() {
    return service.text("hostname").orElse(id());
  }
}
