package dev.ordeal.target.hazelcast;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.client.config.ClientConnectionStrategyConfig.ReconnectMode;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.cp.IAtomicReference;
import dev.ordeal.harness.target.HostPort;
import java.util.HashMap;
import java.util.Map;

/** Hazelcast's own client library, connected to one member only and never again to another. */
final class CpConnection implements AutoCloseable {
  private static final int CONNECT_MILLIS = 1_500;

  private final HazelcastInstance client;
  private final Map<String, IAtomicReference<String>> registers = new HashMap<>();

  CpConnection(HostPort member, String cluster) {
    ClientConfig config = new ClientConfig();
    config.setClusterName(cluster);
    config.getMetricsConfig().setEnabled(false);
    config
        .getNetworkConfig()
        .addAddress(member.toString())
        .setSmartRouting(false)
        .setConnectionTimeout(CONNECT_MILLIS);
    config
        .getConnectionStrategyConfig()
        .setReconnectMode(ReconnectMode.OFF)
        .getConnectionRetryConfig()
        .setClusterConnectTimeoutMillis(CONNECT_MILLIS);
    config
        .setProperty("hazelcast.logging.type", "none")
        .setProperty("hazelcast.client.io.input.thread.count", "1")
        .setProperty("hazelcast.client.io.output.thread.count", "1")
        .setProperty("hazelcast.client.response.thread.count", "1");
    client = HazelcastClient.newHazelcastClient(config);
  }

  /** Returns the register of a key. The first time, this asks the CP subsystem for its group. */
  IAtomicReference<String> register(String key) {
    return registers.computeIfAbsent(key, client.getCPSubsystem()::getAtomicReference);
  }

  @Override
  public void close() {
    client.shutdown();
  }
}
