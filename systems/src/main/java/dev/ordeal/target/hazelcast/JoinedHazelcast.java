package dev.ordeal.target.hazelcast;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.HostPort;
import dev.ordeal.harness.target.JoinedTarget;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.PreparingTarget;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.workload.Client;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Hazelcast members that the user has set up, with any cluster name and without a REST port. */
final class JoinedHazelcast extends JoinedTarget implements PreparingTarget {
  /** The names that the cluster may have; only the right one once a member has answered. */
  private volatile List<String> clusters =
      Optional.ofNullable(System.getenv("HZ_CLUSTERNAME"))
          .map(List::of)
          .orElse(List.of("dev", MemberConfig.CLUSTER));

  JoinedHazelcast(HazelcastTarget usual) {
    super(usual);
  }

  @Override
  public List<Port> ports() {
    return super.ports().stream()
        .filter(port -> port.name().equals(HazelcastTarget.CLIENT))
        .toList();
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return Probe.ask(() -> {
      try (CpConnection connection = connect(view.address(HazelcastTarget.CLIENT))) {
        return connection.register(runName()).isNull();
      }
    });
  }

  /** The library reports a wrong name just like a member that is still starting. */
  private CpConnection connect(HostPort member) throws IOException {
    IOException failure =
        new IOException(
            "it admits no client of a cluster named "
                + String.join(" or ", clusters)
                + "; check HZ_CLUSTERNAME");
    for (String cluster : clusters) {
      try {
        CpConnection connection = new CpConnection(member, cluster);
        clusters = List.of(cluster);
        return connection;
      } catch (IllegalStateException e) {
        failure.addSuppressed(e);
      }
    }
    throw failure;
  }

  @Override
  public Client client(int process, ClientView view) {
    return new CpClient(view.address(HazelcastTarget.CLIENT), clusters.get(0));
  }
}
