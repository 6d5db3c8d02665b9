package dev.ordeal.target.postgres;

import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.JoinedTarget;
import dev.ordeal.harness.target.PreparingTarget;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.workload.Client;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** PostgreSQL servers that the user has set up. Any of them may be or become the primary. */
final class JoinedPostgres extends JoinedTarget implements PreparingTarget {
  private final PostgresTarget postgres;

  JoinedPostgres(PostgresTarget postgres) {
    super(postgres);
    this.postgres = postgres;
  }

  private PostgresDatabase servers(ClientView view) {
    return new PostgresDatabase(view, true, Optional.of(runName()));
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
    return postgres.client(view, Optional.of(runName()));
  }
}
