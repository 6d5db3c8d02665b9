package dev.ordeal.target.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordeal.history.EventType;
import dev.ordeal.history.Operation;
import dev.ordeal.workload.Client;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatabaseTests {
  /** H2 in memory, which answers every write with an error of this state. */
  private record Failing(String state) implements Database {
    @Override
    public Connection connectForChanges() throws SQLException {
      return DriverManager.getConnection("jdbc:h2:mem:");
    }

    @Override
    public String writeRegister() {
      return "EXECUTE IMMEDIATE SIGNAL('" + state + "', CONCAT(?, ?))";
    }

    @Override
    public String createRegister() {
      return writeRegister();
    }

    @Override
    public String appendToRegister() {
      return writeRegister();
    }

    @Override
    public String openAccount() {
      return writeRegister();
    }
  }

  /** 40003 and MariaDB's 25S03 say that the server does not know whether it has committed. */
  @ParameterizedTest
  @CsvSource({
    "40001, FAIL",
    "40P01, FAIL",
    "25006, FAIL",
    "40003, INFO",
    "25S03, INFO",
    "08007, INFO"
  })
  void a_write_has_failed_only_if_the_error_says_that_it_was_rolled_back(
      String state, EventType type) {
    try (Client client = new Failing(state).client("register", Isolation.SERIALIZABLE)) {
      assertThat(client.invoke(new Operation("write", "k", 1L)).toCompletableFuture().join().type())
          .isEqualTo(type);
    }
  }
}
