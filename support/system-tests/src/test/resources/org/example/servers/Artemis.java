// needs org.apache.activemq:artemis-server:2.42.0
// needs org.slf4j:slf4j-simple:2.0.17
package servers;

import dev.ordeal.harness.target.ClientView;
import java.util.*;
import org.apache.activemq.artemis.api.core.*;
import org.apache.activemq.artemis.api.core.client.*;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.embedded.EmbeddedActiveMQ;

public class Artemis extends org.example.servers.Server {
  public static class Node {
    public static void main(String[] arguments) throws Exception {
      var configuration =
          new ConfigurationImpl()
              .setSecurityEnabled(false)
              .addAcceptorConfiguration("tcp", "tcp://0.0.0.0:" + PORT)
              .addQueueConfiguration(QueueConfiguration.of("items").setRoutingType(RoutingType.ANYCAST));
      new EmbeddedActiveMQ().setConfiguration(configuration).start();
      Thread.currentThread().join();
    }
  }

  public Connection connect(ClientView view) throws Exception {
    ServerLocator locator = ActiveMQClient.createServerLocator("tcp://" + view.address("client"));
    ClientSession session = locator.createSessionFactory().createSession().start();
    ClientProducer producer = session.createProducer("items");
    return new Connection() {
      public void add(long number) throws ActiveMQException {
        producer.send(session.createMessage(true).putLongProperty("n", number));
      }

      public List<Long> read() throws ActiveMQException {
        List<Long> numbers = new ArrayList<>();
        try (ClientConsumer browser = session.createConsumer("items", true)) {
          for (ClientMessage each; (each = browser.receiveImmediate()) != null; ) {
            numbers.add(each.getLongProperty("n"));
          }
          // A browser that loses its broker just ends.
          session.queueQuery(SimpleString.of("items"));
        }
        return numbers;
      }

      public void close() { locator.close(); }
    };
  }
}
