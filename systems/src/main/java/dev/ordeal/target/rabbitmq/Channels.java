package dev.ordeal.target.rabbitmq;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.MessageProperties;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.workload.RefusedException;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/** A connection to one node with a channel, which declares each queue before its first use. */
final class Channels implements AutoCloseable {
  private static final int MILLIS = 2_000;
  private static final long CONFIRM_MILLIS = 3_000;

  private final Connection connection;
  private final Channel channel;
  private final RabbitTarget.Queues queues;
  private final Set<String> declared = new HashSet<>();
  private final AtomicBoolean returned = new AtomicBoolean();

  private Channels(Connection connection, RabbitTarget.Queues queues) throws IOException {
    this.connection = connection;
    this.channel = connection.createChannel();
    this.queues = queues;
    channel.confirmSelect();
    channel.addReturnListener(message -> returned.set(true));
  }

  /** Connects with the login that these variables give to RabbitMQ's own image, or as guest. */
  static Channels open(HostPort node, RabbitTarget.Queues queues, Map<String, String> variables)
      throws IOException, TimeoutException {
    ConnectionFactory factory = new ConnectionFactory();
    factory.setHost(node.host());
    factory.setPort(node.port());
    factory.setConnectionTimeout(MILLIS);
    factory.setHandshakeTimeout(MILLIS);
    factory.setChannelRpcTimeout(MILLIS);
    factory.setAutomaticRecoveryEnabled(false);
    factory.setUsername(variables.getOrDefault("RABBITMQ_DEFAULT_USER", "guest"));
    factory.setPassword(variables.getOrDefault("RABBITMQ_DEFAULT_PASS", "guest"));
    factory.setVirtualHost(variables.getOrDefault("RABBITMQ_DEFAULT_VHOST", "/"));
    Connection connection = factory.newConnection();
    try {
      return new Channels(connection, queues);
    } catch (IOException e) {
      connection.abort();
      throw e;
    }
  }

  /** Returns the channel, on which this queue exists. */
  Channel withQueue(String name) throws IOException {
    if (!declared.contains(name)) {
      Map<String, Object> type =
          queues == RabbitTarget.Queues.QUORUM ? Map.of("x-queue-type", "quorum") : Map.of();
      channel.queueDeclare(name, true, false, false, type);
      declared.add(name);
    }
    return channel;
  }

  /**
   * Publishes a message and waits until the broker confirms it. It also confirms one that has
   * reached no queue, but returns it first if it is mandatory.
   */
  void publish(String queue, byte[] body)
      throws IOException, InterruptedException, TimeoutException, RefusedException {
    channel.basicPublish("", queue, true, MessageProperties.PERSISTENT_BASIC, body);
    if (!channel.waitForConfirms(CONFIRM_MILLIS)) {
      throw new IOException("the broker did not confirm the message");
    }
    if (returned.getAndSet(false)) {
      declared.remove(queue);
      throw new RefusedException("the node has no queue " + queue);
    }
  }

  /** Returns true once a queue can be declared, and closes the connection. */
  boolean isReady(String queue) throws IOException {
    try (this) {
      withQueue(queue);
      return true;
    }
  }

  /** Returns the version of the node, and closes the connection. */
  String version() {
    try (this) {
      return String.valueOf(connection.getServerProperties().get("version"));
    }
  }

  @Override
  public void close() {
    connection.abort(MILLIS);
  }
}
