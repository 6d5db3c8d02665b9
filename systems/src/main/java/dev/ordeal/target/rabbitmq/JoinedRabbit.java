package dev.ordeal.target.rabbitmq;

import com.rabbitmq.client.AuthenticationFailureException;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.JoinedTarget;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.harness.target.RefusedLogin;
import dev.ordeal.workload.Client;
import java.io.IOException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;

/** RabbitMQ nodes that the user has set up. The probe's queue is the trial's own too. */
final class JoinedRabbit extends JoinedTarget {
  private final RabbitTarget rabbit;

  JoinedRabbit(RabbitTarget rabbit) {
    super(rabbit);
    this.rabbit = rabbit;
  }

  private Channels open(ClientView view) throws IOException, TimeoutException {
    try {
      return Channels.open(view.address(RabbitTarget.AMQP), queues(), System.getenv());
    } catch (AuthenticationFailureException e) {
      throw new IOException(
          RefusedLogin.error(
              e.getMessage() + "; check RABBITMQ_DEFAULT_USER and RABBITMQ_DEFAULT_PASS"),
          e);
    }
  }

  private RabbitTarget.Queues queues() {
    return rabbit.settings().get(RabbitTarget.QUEUES);
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return Probe.ask(() -> open(view).isReady(runName()));
  }

  @Override
  public CompletionStage<String> version(ClientView view) {
    return Probe.ask(() -> open(view).version());
  }

  @Override
  public Client client(int process, ClientView view) {
    return new RabbitClient(view.address(RabbitTarget.AMQP), queues(), System.getenv());
  }
}
