package dev.ordeal.target.sql;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.ordeal.harness.target.StoredText;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.TransactionWorkloads;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Executes the steps of an operation {@code txn} in one transaction. Each list or register is a row
 * with its value as JSON text. A list has no brackets there, so that an append only adds a comma
 * and the element.
 */
final class TransactionClient extends IsolatedClient {
  private final JsonMapper json = new JsonMapper();
  private final StoredText stored = new StoredText();
  private final boolean lists;

  /**
   * Creates a client, which connects at the first operation.
   *
   * @param workload the name of the workload, which has either lists or registers
   */
  TransactionClient(Database database, Isolation isolation, String workload) {
    super(database, isolation);
    this.lists = TransactionWorkloads.hasLists(workload);
  }

  @Override
  Object executeUncommitted(Connection connection, Operation operation) throws Exception {
    List<Object> results = new ArrayList<>();
    for (Object step : (List<?>) operation.value()) {
      results.add(execute(connection, operation.key(), (List<?>) step));
    }
    return results;
  }

  private Object execute(Connection connection, String key, List<?> step)
      throws SQLException, JsonProcessingException {
    String row = key + "/" + step.get(1);
    if (step.get(0).equals("r")) {
      return Arrays.asList("r", step.get(1), read(connection, row));
    }
    boolean appends = step.get(0).equals("append");
    String sql = appends ? database.appendToRegister() : database.writeRegister();
    Statements.update(connection, sql, row, json.writeValueAsString(step.get(2)));
    return step;
  }

  private Object read(Connection connection, String row) throws SQLException {
    String text = Statements.readRegister(connection, row);
    return text == null ? null : stored.json(lists ? "[" + text + "]" : text);
  }
}
