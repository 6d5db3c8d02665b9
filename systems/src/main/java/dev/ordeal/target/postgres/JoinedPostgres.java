package dev.ordeal.target.postgres;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.harness.target.Target;
import dev.ordeal.workload.Client;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** PostgreSQL servers that the user has set up. Any of them may be or become the primary. */
record JoinedPostgres(PostgresTarget postgres) implements Target {
  @Override
  public String name() {
    return postgres.name();
  }

  @Override
  public String description() {
    return "a primary of PostgreSQL and its standbys";
  }

  @Override
  public List<Port> ports() {
    return postgres.ports();
  }

  @Override
  public Launch launch(NodeView view) {
    throw new IllegalStateException("these nodes run already");
  }

  private static Postgres servers(ClientView view) {
    return new Postgres(view, true, true);
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return Probe.ask(() -> servers(view).hasTables());
  }

  @Override
  public CompletionStage<String> version(ClientView view) {
    return Probe.ask(() -> servers(view).version());
  }

  @Override
  public CompletionStage<Map<String, String>> leaders(ClientView view) {
    return Probe.ask(() -> servers(view).isPrimary() ? Map.of("primary", view.node()) : Map.of());
  }

  @Override
  public Client client(int process, ClientView view) {
    return postgres.client(view, true);
  }
}
