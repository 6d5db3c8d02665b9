// needs org.hsqldb:hsqldb:2.7.4
package servers;

import dev.ordeal.harness.target.*;
import java.util.Properties;
import org.example.servers.SqlConnection;
import org.hsqldb.jdbc.JDBCDriver;

public class Hsqldb extends org.example.servers.Server {
  public Launch launch(NodeView view) {
    return Launch.of(
        java("org.hsqldb.server.Server")
            .arguments("--port", "" + PORT, "--dbname.0", "db", "--database.0")
            .arguments("file:data/db;hsqldb.write_delay=false;hsqldb.lock_file=false")
            .command(view));
  }

  public Connection connect(ClientView view) throws Exception {
    String url = "jdbc:hsqldb:hsql://" + view.address("client") + "/db";
    return new SqlConnection(new JDBCDriver().connect(url, new Properties()));
  }
}
