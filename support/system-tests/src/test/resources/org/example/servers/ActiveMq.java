// needs org.apache.activemq:activemq-broker:6.1.7
// needs org.apache.activemq:activemq-kahadb-store:6.1.7
// needs org.slf4j:slf4j-simple:2.0.17
package servers;

import dev.ordeal.harness.target.ClientView;
import jakarta.jms.*;
import java.util.*;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.broker.BrokerService;

public class ActiveMq extends org.example.servers.Server {
  public static class Node {
    public static void main(String[] arguments) throws Exception {
      BrokerService broker = new BrokerService();
      broker.addConnector("tcp://0.0.0.0:" + PORT);
      broker.start();
      broker.waitUntilStopped();
    }
  }

  public Connection connect(ClientView view) throws Exception {
    var link = new ActiveMQConnectionFactory("tcp://" + view.address("client")).createConnection();
    link.start();
    Session session = link.createSession();
    var queue = session.createQueue("items");
    MessageProducer producer = session.createProducer(queue);
    return new Connection() {
      public void add(long number) throws JMSException {
        producer.send(session.createTextMessage("" + number));
      }

      public List<Long> read() throws JMSException {
        List<Long> numbers = new ArrayList<>();
        try (QueueBrowser browser = session.createBrowser(queue)) {
          for (Object each : Collections.list(browser.getEnumeration())) {
            numbers.add(Long.valueOf(((TextMessage) each).getText()));
          }
          // A browser that loses its broker just ends.
          session.createTemporaryQueue().delete();
        }
        return numbers;
      }

      public void close() throws JMSException {
        link.close();
      }
    };
  }
}
