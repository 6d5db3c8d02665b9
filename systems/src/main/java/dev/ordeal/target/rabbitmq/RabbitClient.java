package dev.ordeal.target.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.GetResponse;
import dev.ordeal.harness.target.BlockingClient;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.StoredText;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.RefusedException;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.TimeoutException;

/** Publishes numbers, each confirmed by the broker, and takes them out of queues. */
final class RabbitClient extends BlockingClient<Channels> {

  private final HostPort node;
  private final RabbitTarget.Queues queues;
  private final Map<String, String> variables;

  RabbitClient(HostPort node, RabbitTarget.Queues queues, Map<String, String> variables) {
    this.node = node;
    this.queues = queues;
    this.variables = variables;
  }

  @Override
  protected Channels connect() throws IOException, TimeoutException {
    return Channels.open(node, queues, variables);
  }

  /** A message that was taken without an acknowledgement returns to its queue. */
  @Override
  protected boolean isHarmless(Operation operation) {
    return operation.f().equals("dequeue");
  }

  @Override
  protected Object execute(Channels channels, Operation operation)
      throws IOException, InterruptedException, TimeoutException, RefusedException {
    String queue = operation.key();
    Channel channel = channels.withQueue(queue);
    if (operation.f().equals("dequeue")) {
      GetResponse message = channel.basicGet(queue, false);
      if (message == null) {
        return null;
      }
      channel.basicAck(message.getEnvelope().getDeliveryTag(), false);
      return StoredText.number(new String(message.getBody(), UTF_8));
    }
    byte[] body = operation.value().toString().getBytes(UTF_8);
    channels.publish(queue, body);
    return operation.value();
  }
}
