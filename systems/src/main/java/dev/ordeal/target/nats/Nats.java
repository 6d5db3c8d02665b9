package dev.ordeal.target.nats;

import dev.ordeal.harness.target.Role;
import dev.ordeal.harness.target.Server;

/** This machine's NATS, with JetStream, for an application to use. */
public final class Nats {
  private Nats() {}

  /** Returns a role named {@code nats} with this many servers. */
  public static Role cluster(int servers) {
    return new Role(
        "nats",
        servers,
        Server.like(new NatsTarget())
            .needing("nats-server", "nats-server")
            .readyIf("", "INFO")
            .url("nats://%s"));
  }
}
