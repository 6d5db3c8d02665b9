// needs com.h2database:h2:2.3.232
package servers;

import dev.ordeal.harness.target.*;
import java.util.Properties;
import org.example.servers.SqlConnection;

public class H2 extends org.example.servers.Server {
  public Launch launch(NodeView view) {
    return Launch.of(
        java("org.h2.tools.Server")
            .arguments("-tcp", "-tcpAllowOthers", "-tcpPort", "" + PORT)
            .arguments("-ifNotExists", "-baseDir", "./data")
            .command(view));
  }

  public Connection connect(ClientView view) throws Exception {
    String url =
        "jdbc:h2:tcp://" + view.address("client") + "/./db;DB_CLOSE_DELAY=-1;WRITE_DELAY=0";
    return new SqlConnection(new org.h2.Driver().connect(url, new Properties()));
  }
}
