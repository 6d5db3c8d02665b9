package dev.ordeal.target.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordeal.history.Call;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.target.MockServer;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.requests.ResponseHeader;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KafkaClientTests {
  private static final Uuid TOPIC = new Uuid(7, 7);

  private final AtomicInteger messages = new AtomicInteger();

  /** A leader that is deposed while it waits for its followers has appended the message. */
  @ParameterizedTest
  @CsvSource({
    "NONE, OK",
    "NOT_ENOUGH_REPLICAS, FAIL",
    "NOT_ENOUGH_REPLICAS_AFTER_APPEND, INFO",
    "NOT_LEADER_OR_FOLLOWER, INFO",
    "REQUEST_TIMED_OUT, INFO"
  })
  void a_message_has_failed_only_if_it_was_refused_before_the_append(Errors error, EventType type)
      throws Exception {
    try (MockServer broker = new MockServer(socket -> serve(socket, error));
        KafkaClient client = new KafkaClient(broker.address(), Topic.NAME, true)) {
      // On a busy machine, the first attempts can time out before they have sent anything.
      EventType completed = EventType.INVOKE;
      for (int attempt = 0; attempt < 10 && messages.get() == 0; attempt++) {
        completed =
            client.invoke(new Operation("add", "k", 1L)).toCompletableFuture().join().type();
      }

      assertThat(completed).isEqualTo(type);
      assertThat(messages).hasValue(1);
    }
  }

  @ParameterizedTest
  @CsvSource({"k, 1234567", "k, 123456789", "k, ''", "k,", ", 12345678"})
  void a_message_that_no_client_can_have_sent_is_a_damaged_value(String key, String text) {
    byte[] value = text == null ? null : text.getBytes(StandardCharsets.UTF_8);

    assertThatThrownBy(() -> KafkaClient.number(new ConsumerRecord<>("sets", 0, 7, key, value)))
        .hasMessageStartingWith(Call.DAMAGED + "offset 7 of sets-0");
  }

  private void serve(Socket socket, Errors error) throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    DataOutputStream out = new DataOutputStream(socket.getOutputStream());
    while (true) {
      RequestHeader request = RequestHeader.parse(ByteBuffer.wrap(in.readNBytes(in.readInt())));
      ApiMessage answer =
          switch (request.apiKey()) {
            case API_VERSIONS -> versions();
            case METADATA -> metadata(socket.getLocalPort());
            default -> produced(error);
          };
      ResponseHeader header = request.toResponseHeader();
      ByteBuffer bytes =
          RequestUtils.serialize(
              header.data(), header.headerVersion(), answer, request.apiVersion());
      out.writeInt(bytes.remaining());
      out.write(bytes.array(), bytes.arrayOffset(), bytes.remaining());
    }
  }

  private static ApiMessage versions() {
    ApiVersionsResponseData versions = new ApiVersionsResponseData();
    for (ApiKeys key : List.of(ApiKeys.API_VERSIONS, ApiKeys.METADATA, ApiKeys.PRODUCE)) {
      versions.apiKeys().add(ApiVersionsResponse.toApiVersion(key));
    }
    return versions;
  }

  private static ApiMessage metadata(int port) {
    MetadataResponseData cluster = new MetadataResponseData();
    cluster
        .brokers()
        .add(new MetadataResponseData.MetadataResponseBroker().setHost("127.0.0.1").setPort(port));
    cluster
        .topics()
        .add(
            new MetadataResponseData.MetadataResponseTopic()
                .setName(Topic.NAME)
                .setTopicId(TOPIC)
                .setPartitions(List.of(new MetadataResponseData.MetadataResponsePartition())));
    return cluster;
  }

  private ApiMessage produced(Errors error) {
    messages.incrementAndGet();
    ProduceResponseData answer = new ProduceResponseData();
    answer
        .responses()
        .add(
            new ProduceResponseData.TopicProduceResponse()
                .setName(Topic.NAME)
                .setTopicId(TOPIC)
                .setPartitionResponses(
                    List.of(
                        new ProduceResponseData.PartitionProduceResponse()
                            .setErrorCode(error.code()))));
    return answer;
  }
}
