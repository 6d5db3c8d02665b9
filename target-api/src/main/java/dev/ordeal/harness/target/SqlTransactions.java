package dev.ordeal.harness.target;

import dev.ordeal.history.Operation;
import dev.ordeal.workload.TransactionWorkloads;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Executes operations {@code txn}. Each list or register is a row with its value as JSON text. A
 * list has no brackets there, so that an append only adds a comma and the element.
 */
public final class SqlTransactions {
  private final JsonMapper json = JsonMapper.builderWithJackson2Defaults().build();
  private final StoredText stored = new StoredText();
  private final boolean lists;
  private final Read read;
  private final Change write;
  private final Change append;

  /** Selects the text of a row, or null if there is none. */
  public interface Read {
    String text(Connection connection, String row) throws SQLException;
  }

  /** Changes a row, new or not. */
  public interface Change {
    void apply(Connection connection, String row, String text) throws SQLException;
  }

  /** Takes the name of the workload, which has either lists or registers, and the statements. */
  public SqlTransactions(String workload, Read read, Change write, Change append) {
    this.lists = TransactionWorkloads.hasLists(workload);
    this.read = read;
    this.write = write;
    this.append = append;
  }

  /** Commits the work, or rolls it back: some drivers commit when their connection is closed. */
  public static Object commit(Connection connection, Callable<Object> work) throws Exception {
    try {
      Object result = work.call();
      connection.commit();
      return result;
    } catch (Exception e) {
      try {
        connection.rollback();
      } catch (SQLException broken) {
        // Without an SQL state, so that the outcome is unknown and the client connects again.
        throw new IOException(e.getMessage(), broken);
      }
      throw e;
    }
  }

  /** Returns whether all steps of a transaction are reads. */
  public static boolean onlyReads(Operation operation) {
    return ((List<?>) operation.value())
        .stream().allMatch(step -> ((List<?>) step).get(0).equals("r"));
  }

  /** Executes the steps, and returns them with their results; the caller commits them. */
  public Object execute(Connection connection, Operation operation)
      throws SQLException, IOException {
    List<Object> results = new ArrayList<>();
    for (Object step : (List<?>) operation.value()) {
      results.add(execute(connection, operation.key(), (List<?>) step));
    }
    return results;
  }

  private Object execute(Connection connection, String key, List<?> step)
      throws SQLException, IOException {
    String row = key + "/" + step.get(1);
    if (step.get(0).equals("r")) {
      String text = read.text(connection, row);
      return Arrays.asList(
          "r", step.get(1), text == null ? null : stored.json(lists ? "[" + text + "]" : text));
    }
    Change change = step.get(0).equals("append") ? append : write;
    change.apply(connection, row, json.writeValueAsString(step.get(2)));
    return step;
  }
}
