package dev.ordeal.target.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Method;
import com.rabbitmq.client.impl.AMQImpl;
import com.rabbitmq.client.impl.Frame;
import com.rabbitmq.client.impl.LongStringHelper;
import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.target.MockServer;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RabbitClientTests {
  private volatile boolean hasQueue;

  @Test
  void a_confirmed_message_that_reached_no_queue_has_failed() throws Exception {
    try (MockServer broker = new MockServer(this::serve);
        RabbitClient client =
            new RabbitClient(broker.address(), RabbitTarget.Queues.QUORUM, Map.of())) {
      assertThat(enqueue(client)).isEqualTo(EventType.OK);
      hasQueue = false;

      assertThat(enqueue(client)).isEqualTo(EventType.FAIL);
      assertThat(enqueue(client)).as("after it was declared again").isEqualTo(EventType.OK);
    }
  }

  private static EventType enqueue(RabbitClient client) {
    return client.invoke(new Operation("enqueue", "k", 1L)).toCompletableFuture().join().type();
  }

  /** As RabbitMQ does, it confirms every message, and first returns a mandatory one it drops. */
  private void serve(Socket socket) throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    DataOutputStream out = new DataOutputStream(socket.getOutputStream());
    in.readLong();
    new AMQImpl.Connection.Start(
            0,
            9,
            Map.of(),
            LongStringHelper.asLongString("PLAIN"),
            LongStringHelper.asLongString(""))
        .toFrame(0)
        .writeTo(out);
    long published = 0;
    while (true) {
      Frame frame = Frame.readFrom(in, () -> Integer.MAX_VALUE);
      if (frame.getType() != AMQP.FRAME_METHOD) {
        continue;
      }
      Method method = AMQImpl.readMethodFrom(frame.getInputStream());
      if (method instanceof AMQP.Connection.StartOk) {
        new AMQImpl.Connection.Tune(0, 0, 0).toFrame(0).writeTo(out);
      } else if (method instanceof AMQP.Connection.Open) {
        new AMQImpl.Connection.OpenOk("").toFrame(0).writeTo(out);
      } else if (method instanceof AMQP.Channel.Open) {
        new AMQImpl.Channel.OpenOk(LongStringHelper.asLongString("")).toFrame(1).writeTo(out);
      } else if (method instanceof AMQP.Confirm.Select) {
        new AMQImpl.Confirm.SelectOk().toFrame(1).writeTo(out);
      } else if (method instanceof AMQP.Queue.Declare declare) {
        hasQueue = true;
        new AMQImpl.Queue.DeclareOk(declare.getQueue(), 0, 0).toFrame(1).writeTo(out);
      } else if (method instanceof AMQP.Basic.Publish publish) {
        if (!hasQueue && publish.getMandatory()) {
          new AMQImpl.Basic.Return(AMQP.NO_ROUTE, "NO_ROUTE", "", "k").toFrame(1).writeTo(out);
          new AMQP.BasicProperties().toFrame(1, 0).writeTo(out);
        }
        new AMQImpl.Basic.Ack(++published, false).toFrame(1).writeTo(out);
      }
    }
  }
}
