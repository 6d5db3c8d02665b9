// needs org.apache.pekko:pekko-http_2.13:1.2.0
// needs org.apache.pekko:pekko-stream_2.13:1.1.5
package servers;

import static org.apache.pekko.http.javadsl.server.Directives.*;

import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.unmarshalling.Unmarshaller;

public class Pekko extends org.example.servers.Server {
  public static class Node {
    public static void main(String[] arguments) {
      Http.get(ActorSystem.create()).newServerAt(arguments[0], PORT)
          .bind(entity(Unmarshaller.entityToString(), request -> complete(Items.answer(request))));
    }
  }
}
