package org.example.till;

import dev.ordeal.harness.target.BlockingClient;
import dev.ordeal.harness.target.ClassPath;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.JavaProgram;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.harness.target.Role;
import dev.ordeal.harness.target.RoleTarget;
import dev.ordeal.harness.target.Server;
import dev.ordeal.harness.target.Target;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.Client;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * A target with two roles: one ledger and the given number of tills. Its clients add to one set and
 * read it.
 */
public record TillTarget(int tills) implements RoleTarget {

  @Override
  public String name() {
    return "till";
  }

  @Override
  public String description() {
    return "Tills in front of a ledger";
  }

  @Override
  public List<Role> roles() {
    Server ledger = Server.of(view -> launch(Ledger.class, view)).port(7000);
    return List.of(new Role("ledger", 1, ledger), new Role("till", tills, new Front()));
  }

  private static Launch launch(Class<?> main, NodeView view, String... more) {
    HostPort own = view.bind(Server.CLIENT);
    return Launch.of(
        JavaProgram.of(ClassPath.of().withClassesOf(main), main.getName())
            .heap(32)
            .arguments(own.host(), "" + own.port())
            .arguments(more)
            .command(view));
  }

  private static final class Front implements Target {
    @Override
    public String name() {
      return "front";
    }

    @Override
    public String description() {
      return "A till";
    }

    @Override
    public Set<String> functions() {
      return Set.of("add", "read");
    }

    @Override
    public List<Port> ports() {
      return List.of(new Port(Server.CLIENT, 7001, Port.Role.CLIENT));
    }

    @Override
    public Launch launch(NodeView view) {
      return TillTarget.launch(Till.class, view, view.dial("ledger", Server.CLIENT).toString());
    }

    @Override
    public CompletionStage<Boolean> ready(ClientView view) {
      return Probe.ask(() -> Lines.ask(view.address(Server.CLIENT).toString(), "list") != null);
    }

    @Override
    public Client client(int process, ClientView view) {
      String address = view.address(Server.CLIENT).toString();
      return new BlockingClient<AutoCloseable>() {
        @Override
        protected AutoCloseable connect() {
          return () -> {};
        }

        @Override
        protected Object execute(AutoCloseable none, Operation operation) throws IOException {
          if (operation.f().equals("add")) {
            Lines.ask(address, "once " + operation.value());
            return operation.value();
          }
          Stream<String> all = Stream.of(Lines.ask(address, "list").split(" ", -1));
          return all.filter(each -> !each.isEmpty()).map(Long::valueOf).toList();
        }
      };
    }
  }
}
