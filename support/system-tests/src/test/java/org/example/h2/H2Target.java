package org.example.h2;

import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.Image;
import dev.ordeal.harness.target.JavaImage;
import dev.ordeal.harness.target.JavaProgram;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.harness.target.Target;
import dev.ordeal.workload.Client;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * The database server H2, a single node.
 *
 * @param writeDelayMillis how long H2 may keep a committed write in memory; 500 by default
 */
record H2Target(int writeDelayMillis) implements Target {
  private static final ClassPath H2 = ClassPath.maven("com.h2database:h2:2.6.260");

  @Override
  public Launch launch(NodeView view) {
    HostPort address = view.bind("jdbc");
    JavaProgram server =
        JavaProgram.of(H2, "org.h2.tools.Server")
            .heap(64)
            .property("h2.bindAddress", address.host())
            .arguments("-tcp", "-tcpAllowOthers", "-tcpPort", "" + address.port())
            .arguments("-ifNotExists", "-baseDir", view.dataDirectory());
    return Launch.of(server.command(view));
  }

  @Override
  public Image image() {
    return JavaImage.of("example/h2:2.6.260", H2);
  }

  @Override
  public String name() {
    return "h2";
  }

  @Override
  public String description() {
    return "the database server H2";
  }

  @Override
  public boolean replicates() {
    return false;
  }

  @Override
  public List<Port> ports() {
    return List.of(new Port("jdbc", 9092, Port.Role.CLIENT));
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return Probe.ask(() -> new H2Client(view.address("jdbc"), writeDelayMillis).createTable());
  }

  @Override
  public Client client(int process, ClientView view) {
    return new H2Client(view.address("jdbc"), writeDelayMillis);
  }
}
