package dev.ordeal.target.hazelcast;

import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.JsonRegisterClient;

/** A client of one member. Each key is an atomic reference to a text. */
final class CpClient extends JsonRegisterClient<CpConnection> {
  private final HostPort member;
  private final String cluster;

  CpClient(HostPort member, String cluster) {
    this.member = member;
    this.cluster = cluster;
  }

  @Override
  protected CpConnection connect() {
    return new CpConnection(member, cluster);
  }

  @Override
  protected String read(CpConnection connection, String key) {
    return connection.register(key).get();
  }

  @Override
  protected void write(CpConnection connection, String key, String text) {
    connection.register(key).set(text);
  }

  @Override
  protected boolean compareAndSet(
      CpConnection connection, String key, String expected, String text) {
    return connection.register(key).compareAndSet(expected, text);
  }
}
