package dev.ordeal.target.postgres;

import dev.ordeal.harness.target.SqlTransactions;
import dev.ordeal.history.Operation;
import dev.ordeal.target.sql.Isolation;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.Completion;
import java.util.concurrent.CompletionStage;

/** Sends transactions that only read to the client's own node, and all others to the primary. */
record StandbyTransactions(Client primary, Client own) implements Client {
  static Client of(PostgresDatabase servers, Isolation isolation) {
    String workload = servers.view().workload();
    // A hot standby refuses serializable transactions.
    Isolation ofReads = isolation == Isolation.SERIALIZABLE ? Isolation.REPEATABLE_READ : isolation;
    return new StandbyTransactions(
        servers.client(workload, isolation), servers.readOnlyTransactions(workload, ofReads));
  }

  @Override
  public CompletionStage<Completion> invoke(Operation operation) {
    return (SqlTransactions.onlyReads(operation) ? own : primary).invoke(operation);
  }

  @Override
  public void close() {
    primary.close();
    own.close();
  }
}
