package dev.ordeal.target.postgres;

import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.Server;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * This machine's PostgreSQL for an application to use. Its URL is enough to connect, with the
 * application's own driver.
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
        .probingClients()
        .url("jdbc:postgresql://%s/postgres?user=postgres");
  }

  /**
   * Returns the same with settings of {@code postgresql.conf}, as in {@code
   * server("wal_level=logical")}.
   */
  public static Server server(String... settings) {
    List<String> options = new ArrayList<>();
    for (String setting : settings) {
      if (!setting.matches("[\\w.]+=.*")) {
        throw new IllegalArgumentException(
            "expected a setting of PostgreSQL such as wal_level=logical, found '" + setting + "'");
      }
      options.addAll(List.of("-c", setting));
    }
    return server()
        .launched(usual ->
            new Launch(
                Stream.concat(usual.command().stream(), options.stream()).toList(),
                usual.environment(),
                usual.files(),
                usual.dataFiles(),
                usual.logFiles(),
                usual.peersByName(),
                usual.container()));
  }

  /**
   * Returns whether this machine has PostgreSQL, so that a test can take H2 where it is missing.
   */
  public static boolean isInstalled() {
    return Server.isInstalled(ofDebian().orElse(PROGRAM));
  }

  /**
   * Makes the standby at a URL a primary, and returns when it takes writes. The old primary is not
   * told.
   */
  public static void promote(String url) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement();
        ResultSet done = statement.executeQuery("select pg_promote()")) {
      if (!done.next() || !done.getBoolean(1)) {
        throw new SQLException(url + " was not promoted within a minute");
      }
    }
  }

  private static Optional<String> ofDebian() {
    return new PostgresTarget()
        .otherFolders().stream()
            .map(folder -> folder.resolve(PROGRAM))
            .filter(Files::isExecutable)
            .map(Path::toString)
            .findFirst();
  }
}
