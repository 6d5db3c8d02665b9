package dev.ordeal.target.galera;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.JoinedTarget;
import dev.ordeal.harness.target.PreparingTarget;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.harness.target.RefusedLogin;
import dev.ordeal.workload.Client;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** Galera nodes that the user has set up. Each trial has its own database. */
final class JoinedGalera extends JoinedTarget implements PreparingTarget {
  /** MariaDB's errors for a refused host and a refused password. */
  private static final Set<Integer> REFUSALS = Set.of(1130, 1045, 1698);

  private final GaleraTarget galera;

  JoinedGalera(GaleraTarget galera) {
    super(galera);
    this.galera = galera;
  }

  private Galera node(ClientView view, boolean waits) {
    return new Galera(view, waits, runName(), System.getenv().getOrDefault("MYSQL_PWD", ""));
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return Probe.ask(() -> {
      try {
        return node(view, false).isReady();
      } catch (SQLException e) {
        throw REFUSALS.contains(e.getErrorCode())
            ? new SQLException(RefusedLogin.error(e.getMessage() + "; check MYSQL_PWD"), e)
            : e;
      }
    });
  }

  @Override
  public CompletionStage<String> version(ClientView view) {
    return Probe.ask(() -> node(view, false).version());
  }

  @Override
  public Client client(int process, ClientView view) {
    return node(view, galera.settings().get(GaleraTarget.WAIT))
        .client(view.workload(), galera.settings().get(GaleraTarget.ISOLATION));
  }
}
