// needs org.apache.httpcomponents.core5:httpcore5:5.3.6
package servers;

import org.apache.hc.core5.http.impl.bootstrap.ServerBootstrap;
import org.apache.hc.core5.http.io.HttpRequestHandler;
import org.apache.hc.core5.http.io.entity.*;

public class HttpCore extends org.example.servers.Server {
  public static class Node {
    public static void main(String[] hosts) throws Exception {
      HttpRequestHandler items = (request, response, context) ->
          response.setEntity(new StringEntity(Items.answer(EntityUtils.toString(request.getEntity()))));
      // It answers under any name, that of the relay too.
      ServerBootstrap.bootstrap().setListenerPort(PORT).setRequestRouter((request, context) -> items).create().start();
    }
  }
}
