package dev.ordeal.target.postgres;

import dev.ordeal.harness.installed.ProgramPath;
import dev.ordeal.harness.target.Server;
import dev.ordeal.harness.world.Service;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;

/**
 * This machine's PostgreSQL for an application to use. Its URL is enough to connect, with the
 * application's own driver.
 *
 * <p>This type is API.
 */
public final class Postgres {

  /** The startup message of protocol 3.0. A server that still recovers answers it with an error. */
  private static final String LOGIN = "\0\0\0\27\0\3\0\0user\0postgres\0\0";

  private static final String PROGRAM = "postgres";

  private Postgres() {}

  /**
   * Returns an empty database. If it is started with several nodes, the later ones are asynchronous
   * standbys of the first.
   */
  public static Server server() {
    return Server.like(new PostgresTarget())
        .needing(ofDebian().orElse(PROGRAM), "postgresql")
        .readyIf(LOGIN, "R")
        .url("jdbc:postgresql://%s/postgres?user=postgres");
  }

  /** Makes a standby a primary, and returns when it takes writes. The old primary is not told. */
  public static void promote(Service standby) throws SQLException {
    try (Connection connection = DriverManager.getConnection(standby.url());
        Statement statement = connection.createStatement();
        ResultSet done = statement.executeQuery("select pg_promote()")) {
      if (!done.next() || !done.getBoolean(1)) {
        throw new SQLException(standby.name() + " was not promoted within a minute");
      }
    }
  }

  /** Returns whether it is installed where Debian's package or a system's PATH usually has it. */
  public static boolean isInstalled() {
    return ofDebian().isPresent()
        || ProgramPath.folderOf(PROGRAM, ProgramPath.folders(ProgramPath.beforeUsual(List.of())))
            .isPresent();
  }

  private static Optional<String> ofDebian() {
    return ProgramPath.folderOf(PROGRAM, new PostgresTarget().otherFolders())
        .map(folder -> folder.resolve(PROGRAM).toString());
  }
}
