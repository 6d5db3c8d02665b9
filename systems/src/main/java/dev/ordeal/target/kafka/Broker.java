package dev.ordeal.target.kafka;

import dev.ordeal.harness.target.HostPort;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.CreateTopicsRequest;
import org.apache.kafka.common.requests.CreateTopicsResponse;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.SaslHandshakeRequest;
import org.apache.kafka.common.requests.SaslHandshakeResponse;

/**
 * Sends requests to one address. Kafka's own clients go on to the addresses that brokers advertise,
 * and {@code localhost:9092} may belong to another cluster. The versions of the requests are those
 * that both old and new brokers know.
 */
record Broker(HostPort address) {
  private static final int MILLIS = 1_500;
  private static final int ANSWER_BYTES_MAX = 1 << 20;

  boolean wantsLogin() throws IOException {
    SaslHandshakeRequest request =
        new SaslHandshakeRequest(new SaslHandshakeRequestData().setMechanism("PLAIN"), (short) 1);
    return ((SaslHandshakeResponse) ask(request)).error() != Errors.ILLEGAL_SASL_STATE;
  }

  /** Returns what the broker knows of its cluster and of a topic, without creating that. */
  MetadataResponse metadata(String topic) throws IOException {
    return (MetadataResponse)
        ask(new MetadataRequest.Builder(List.of(topic), false).build((short) 4));
  }

  /** Creates a topic. With ZooKeeper, only the controller does. */
  void create(String name, int partitions, int replicas) throws IOException {
    CreatableTopic topic =
        new CreatableTopic()
            .setName(name)
            .setNumPartitions(partitions)
            .setReplicationFactor((short) replicas);
    // The cluster's defaults might compact or expire the messages, which would look like a loss.
    Map.of(
            "min.insync.replicas",
            "" + (replicas / 2 + 1),
            "cleanup.policy",
            "delete",
            "retention.ms",
            "604800000",
            "retention.bytes",
            "-1")
        .forEach((key, value) ->
            topic.configs().add(new CreatableTopicConfig().setName(key).setValue(value)));
    CreateTopicsRequestData data = new CreateTopicsRequestData().setTimeoutMs(MILLIS);
    data.topics().add(topic);
    CreatableTopicResult result =
        ((CreateTopicsResponse) ask(new CreateTopicsRequest(data, (short) 2)))
            .data()
            .topics()
            .find(name);
    Errors error = Errors.forCode(result.errorCode());
    if (error != Errors.NONE && error != Errors.TOPIC_ALREADY_EXISTS) {
      throw new IOException(
          "it cannot create a topic: " + error.exception(result.errorMessage()).getMessage());
    }
  }

  /** A broker describes its own configuration only. */
  boolean hasId(int id) throws IOException {
    DescribeConfigsResource broker =
        new DescribeConfigsResource()
            .setResourceType(ConfigResource.Type.BROKER.id())
            .setResourceName("" + id)
            .setConfigurationKeys(List.of("broker.id"));
    DescribeConfigsRequest request =
        new DescribeConfigsRequest(
            new DescribeConfigsRequestData().setResources(List.of(broker)), (short) 1);
    return ((DescribeConfigsResponse) ask(request)).data().results().get(0).errorCode() == 0;
  }

  private AbstractResponse ask(AbstractRequest request) throws IOException {
    RequestHeader header = new RequestHeader(request.apiKey(), request.version(), "ordeal", 1);
    ByteBuffer bytes = request.serializeWithHeader(header);
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(address.host(), address.port()), MILLIS);
      socket.setSoTimeout(2 * MILLIS);
      socket
          .getOutputStream()
          .write(
              ByteBuffer.allocate(Integer.BYTES + bytes.remaining())
                  .putInt(bytes.remaining())
                  .put(bytes)
                  .array());
      DataInputStream in = new DataInputStream(socket.getInputStream());
      int length = in.readInt();
      if (length < 0 || length > ANSWER_BYTES_MAX) {
        throw new IOException(address + " is no PLAINTEXT listener of Kafka");
      }
      return AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(length)), header);
    }
  }
}
