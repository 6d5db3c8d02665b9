package org.example.memcached;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.Image;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TextConnection;
import dev.ordeal.workload.Client;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** memcached, from Debian's package. */
public final class MemcachedTarget implements Target {
  @Override
  public String name() {
    return "memcached";
  }

  @Override
  public String description() {
    return "memcached, a cache in memory";
  }

  @Override
  public List<Port> ports() {
    return List.of(new Port("client", 11211, Port.Role.CLIENT));
  }

  @Override
  public Image image() {
    return Image.debian("memcached");
  }

  @Override
  public Launch launch(NodeView view) {
    HostPort address = view.bind("client");
    return Launch.of("memcached", "-l", address.host(), "-p", "" + address.port()).user("memcache");
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return Probe.ask(() -> {
      try (TextConnection connection = new TextConnection(view.address("client"))) {
        return connection.ask("version").startsWith("VERSION");
      }
    });
  }

  @Override
  public Client client(int process, ClientView view) {
    return new MemcachedClient(view.address("client"));
  }

  @Override
  public boolean replicates() {
    return false;
  }

  @Override
  public boolean storesAnyValue() {
    return true;
  }
}
