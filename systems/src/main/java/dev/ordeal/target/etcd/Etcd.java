package dev.ordeal.target.etcd;

import dev.ordeal.harness.target.Role;
import dev.ordeal.harness.target.Server;

/** This machine's etcd for an application to use. */
public final class Etcd {
  private Etcd() {}

  /** Returns a role named {@code etcd} with this many members. */
  public static Role cluster(int members) {
    return new Role(
        "etcd",
        members,
        Server.like(new EtcdTarget())
            .needing("etcd", "etcd-server")
            .readyIf("GET /health HTTP/1.0\r\n\r\n", "HTTP/1.0 200")
            .url("http://%s"));
  }
}
