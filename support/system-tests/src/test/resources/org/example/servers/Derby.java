// needs org.apache.derby:derbynet:10.16.1.1
// needs org.apache.derby:derbyclient:10.16.1.1
package servers;

import dev.ordeal.harness.target.*;
import java.util.Properties;
import org.apache.derby.client.ClientAutoloadedDriver;
import org.example.servers.SqlConnection;

public class Derby extends org.example.servers.Server {
  public Launch launch(NodeView view) {
    return Launch.of(
        java("org.apache.derby.drda.NetworkServerControl")
            .arguments("start", "-h", "0.0.0.0", "-p", "" + PORT)
            .command(view));
  }

  public Connection connect(ClientView view) throws Exception {
    String url = "jdbc:derby://" + view.address("client") + "/data/db;create=true";
    return new SqlConnection(new ClientAutoloadedDriver().connect(url, new Properties()));
  }
}
