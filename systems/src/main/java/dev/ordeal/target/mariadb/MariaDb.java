package dev.ordeal.target.mariadb;

import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.Server;
import java.util.stream.Stream;

/**
 * This machine's MariaDB for an application to use. Its URL is enough to connect, with the
 * application's own driver.
 */
public final class MariaDb {
  private static final String PROGRAM = "mariadbd";

  /** Does what {@code mariadb-install-db} does, without 2.7 MB of help texts and {@code sys}. */
  private static final String SCRIPT =
      """
      set -e
      data=$1 address=$2
      shift 2
      options=(--no-defaults --skip-name-resolve --bind-address="$address" --socket= --tmpdir="$data"
        --character-set-server=utf8mb4 --innodb-log-file-size=8M --innodb-buffer-pool-size=32M
        --innodb-use-native-aio=0 "$@")
      if [ ! -d "$data/db" ]; then
        server=$(readlink -f "$(command -v mariadbd)")
        rm -rf "$data/new"
        mkdir "$data/new"
        {
          echo 'create database mysql;'
          echo 'use mysql;'
          cat "${server%/*/*}"/share/m*/m*_system_tables{,_data}.sql
          echo "update global_priv set host = '%' where user = 'root' and host = 'localhost';"
          echo 'create database app;'
        } | mariadbd "${options[@]}" --datadir="$data/new" --bootstrap
        sync
        mv "$data/new" "$data/db"
        sync
      fi
      exec mariadbd "${options[@]}" --datadir="$data/db"
      """;

  private MariaDb() {}

  /**
   * Returns a server with the empty database {@code app}.
   *
   * @param options of {@code mariadbd}, such as {@code "--transaction-isolation=read-committed"}
   */
  public static Server server(String... options) {
    return Server.of(view ->
            Launch.of(
                Stream.concat(
                        Stream.of(
                            "bash",
                            "-c",
                            SCRIPT,
                            PROGRAM,
                            view.dataDirectory(),
                            view.bind(Server.CLIENT).host()),
                        Stream.of(options))
                    .toList()))
        .needing(PROGRAM, "mariadb-server-core")
        .port(3306)
        .probingClients()
        .url("jdbc:mariadb://%s/app?user=root&sslMode=disable");
  }
}
