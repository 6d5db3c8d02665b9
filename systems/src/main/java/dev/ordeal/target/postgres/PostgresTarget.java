package dev.ordeal.target.postgres;

import dev.ordeal.harness.target.ChosenImage;
import dev.ordeal.harness.target.ClientView;
import dev.ordeal.harness.target.Image;
import dev.ordeal.harness.target.InstalledTarget;
import dev.ordeal.harness.target.JoiningTarget;
import dev.ordeal.harness.target.LargeValueTarget;
import dev.ordeal.harness.target.Launch;
import dev.ordeal.harness.target.Library;
import dev.ordeal.harness.target.MaintainedTarget;
import dev.ordeal.harness.target.NodeView;
import dev.ordeal.harness.target.Port;
import dev.ordeal.harness.target.PreparingTarget;
import dev.ordeal.harness.target.Probe;
import dev.ordeal.harness.target.PublishedFinding;
import dev.ordeal.harness.target.SearchableTarget;
import dev.ordeal.harness.target.Target;
import dev.ordeal.harness.target.TransactionalTarget;
import dev.ordeal.harness.target.Variation;
import dev.ordeal.target.sql.Isolation;
import dev.ordeal.workload.Client;
import dev.ordeal.workload.TransactionWorkloads;
import dev.ordeal.workload.settings.Setting;
import dev.ordeal.workload.settings.Settings;
import dev.ordeal.workload.settings.ValueType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * PostgreSQL, from Debian's package: the first node is the primary, the others are hot standbys.
 * Nothing replaces a primary that is down.
 *
 * @param settings where clients read, how their transactions are isolated, and when they commit
 */
public record PostgresTarget(Settings settings)
    implements InstalledTarget,
        LargeValueTarget,
        SearchableTarget,
        MaintainedTarget,
        JoiningTarget,
        PreparingTarget,
        TransactionalTarget {
  static final String SQL = "sql";

  /**
   * Finds the programs. It starts few processes, since each costs a simulated trial milliseconds.
   */
  private static final String FUNCTIONS =
      """
      data=$1
      # Debian's package puts its programs into no directory of the PATH.
      for server in /usr/lib/postgresql/*/bin/postgres; do :; done
      if hash postgres 2>/dev/null; then server=${BASH_CMDS[postgres]}; fi
      [ -x "$server" ] || { echo "PostgreSQL is not installed: no program named postgres was found" >&2; exit 1; }
      beside() { "$(dirname "$(readlink -f "$server")")/$1" "${@:2}"; }
      create() {
        beside initdb -A trust -U postgres -D "$data/db" "$@" || exit
        printf 'host all all all trust\\nhost replication all all trust\\n' >> "$data/db/pg_hba.conf"
      }
      """;

  /** Creates the data of all simulated nodes, with settings that make starts cheap. */
  private static final String PREPARATION =
      FUNCTIONS
          + """
          create --no-sync --wal-segsize=1
          sed -i -E -e 's/^(shared_buffers) .*/\\1 = 16MB/' -e 's/^#(wal_keep_size) .*/\\1 = 1GB/' \\
            -e 's/^#(recovery_init_sync_method) .*/\\1 = syncfs/' \\
            -e 's/^#(max_files_per_process) .*/\\1 = 100/' -e '/^\\s*(#|$)/d' "$data/db/postgresql.conf"
          """;

  /** Starts a server; a standby without data first copies those of the primary. */
  private static final String SCRIPT =
      FUNCTIONS
          + """
          address=$2 primary=$3 synchronous=$4
          if [ ! -s "$data/db/PG_VERSION" ] && [ -z "$primary" ]; then create; fi
          until [ -s "$data/db/PG_VERSION" ]; do
            rm -rf "$data/db"
            beside pg_basebackup -h "$primary" -U postgres -R -c fast -D "$data/db" || sleep 0.2
          done
          exec "$server" -D "$data/db" -c listen_addresses="$address" \\
            -c unix_socket_directories= -c max_connections=200 -c synchronous_commit="$synchronous" "${@:5}"
          """;

  /** Where clients read. */
  enum Reads {
    /** From the primary. */
    PRIMARY,
    /** From the client's own node, which may be a standby. */
    STANDBY
  }

  private static final Setting<Reads> READS =
      new Setting<>(
          "reads",
          ValueType.oneOf(Reads.class),
          Reads.PRIMARY,
          "Read from the primary, or from the client's own node (may be stale)");

  private static final Setting<Isolation> ISOLATION =
      new Setting<>(
          "isolation",
          ValueType.oneOf(Isolation.class),
          Isolation.SERIALIZABLE,
          "How transactions are isolated");

  private static final Setting<String> SYNCHRONOUS_COMMIT =
      new Setting<>(
          "synchronous-commit",
          ValueType.oneOf("on", "off"),
          "on",
          "Whether a commit waits until it is on disk");

  /** With reads from the primary and serializable transactions. */
  public PostgresTarget() {
    this(Settings.of(READS, ISOLATION, SYNCHRONOUS_COMMIT, ChosenImage.SETTING, FOLDER));
  }

  @Override
  public PostgresTarget with(Settings chosen) {
    return new PostgresTarget(chosen);
  }

  @Override
  public String name() {
    return "postgres";
  }

  @Override
  public String description() {
    return "PostgreSQL from Debian's package, a primary with hot standbys";
  }

  @Override
  public Optional<String> refusal(String workload) {
    return new Library("org.postgresql:postgresql:42.7.15", "org.postgresql.Driver")
        .missing("target " + name());
  }

  @Override
  public boolean replicatesOneLog() {
    return true;
  }

  @Override
  public Set<String> functions() {
    return Set.of("read", "write", "cas", "delete", "transfer", "txn", "read-local");
  }

  @Override
  public boolean storesAnyValue() {
    return true;
  }

  @Override
  public List<Port> ports() {
    return List.of(new Port(SQL, 5432, Port.Role.CLIENT));
  }

  @Override
  public Image image() {
    return ChosenImage.of(settings).orElse(Image.debian("postgresql"));
  }

  @Override
  public List<String> executables() {
    return List.of("postgres");
  }

  @Override
  public List<Variation<?>> variations() {
    return List.of();
  }

  @Override
  public boolean servesWithMajority() {
    return false;
  }

  @Override
  public List<Path> otherFolders() {
    try (Stream<Path> versions = Files.list(Path.of("/usr/lib/postgresql"))) {
      return versions.map(version -> version.resolve("bin")).toList();
    } catch (IOException notInstalled) {
      return List.of();
    }
  }

  @Override
  public Launch launch(NodeView view) {
    String primary = view.nodes().get(0);
    Launch launch =
        Launch.of(
                "bash",
                "-c",
                SCRIPT,
                "postgres",
                view.dataDirectory(),
                view.bind(SQL).host(),
                view.node().equals(primary) ? "" : primary,
                settings.get(SYNCHRONOUS_COMMIT))
            .user("postgres")
            .withPeersByName();
    boolean isSimulated = view.world() == NodeView.World.LOCAL && view.isAddressShared();
    return fromChosenFolder(view, isSimulated ? prepared(launch, view) : launch);
  }

  /** A standby begins with the same data as its primary, so it needs no backup. */
  private Launch prepared(Launch launch, NodeView view) {
    String primary = view.nodes().get(0);
    // A new version beside the old one must change the script.
    Launch empty = launch.preparedBy(PREPARATION + "# " + otherFolders());
    return view.node().equals(primary)
        ? empty
        : empty
            .dataFile("db/standby.signal", "")
            .dataFile(
                "db/postgresql.auto.conf",
                "primary_conninfo = 'user=postgres host=" + primary + "'\n");
  }

  /** Documented by PostgreSQL. */
  @Override
  public List<PublishedFinding> findings() {
    return List.of(
        new PublishedFinding(
            "postgres-lost-update",
            "a transaction overwrites what another one has committed",
            "isolation",
            "read-committed",
            "repeatable-read",
            new PublishedFinding.RealNodes(
                Map.of("workload", "bank", "nodes", "1", "nemesis", "none", "time-limit", "6s"))),
        new PublishedFinding(
            "postgres-async-commit",
            "committed transactions are lost with the power",
            "synchronous-commit",
            "off",
            "on",
            new PublishedFinding.RealNodes(
                Map.of(
                    "workload", "set",
                    "nodes", "1",
                    "nemesis", "power:all@2s+1s,power:all@6s+1s,power:all@10s+1s",
                    "time-limit", "13s"))),
        new PublishedFinding(
            "postgres-write-skew",
            "two transactions each miss what the other one writes",
            "isolation",
            "repeatable-read",
            "serializable",
            new PublishedFinding.RealNodes(
                Map.of(
                    "workload", "write-skew",
                    "nodes", "1",
                    "nemesis", "none",
                    "time-limit", "6s"))));
  }

  @Override
  public CompletionStage<Boolean> ready(ClientView view) {
    return Probe.ask(() -> new PostgresDatabase(view, false, Optional.empty()).hasTables());
  }

  /** No standby is ever promoted, so the first node stays the primary. */
  @Override
  public CompletionStage<Map<String, String>> leaders(ClientView view) {
    return CompletableFuture.completedFuture(Map.of("primary", view.nodes().get(0)));
  }

  @Override
  public CompletionStage<String> version(ClientView view) {
    return Probe.ask(() -> new PostgresDatabase(view, false, Optional.empty()).version());
  }

  @Override
  public List<Task> maintenance() {
    return List.of(
        new Task(
            "checkpoint",
            view -> new PostgresDatabase(view, true, Optional.empty()).maintain("CHECKPOINT")),
        new Task(
            "vacuum",
            view ->
                new PostgresDatabase(view, false, Optional.empty())
                    .maintain("VACUUM FULL registers, accounts")));
  }

  @Override
  public Client client(int process, ClientView view) {
    return client(view, Optional.empty());
  }

  Client client(ClientView view, Optional<String> schema) {
    PostgresDatabase servers =
        new PostgresDatabase(view, settings.get(READS) == Reads.STANDBY, schema);
    return servers.readsOwnNode() && TransactionWorkloads.contains(view.workload())
        ? StandbyTransactions.of(servers, settings.get(ISOLATION))
        : servers.client(view.workload(), settings.get(ISOLATION));
  }

  @Override
  public Optional<String> promisedLevel() {
    boolean atStandbys = settings.get(READS) == Reads.STANDBY;
    return Optional.of(
        switch (settings.get(ISOLATION)) {
          case READ_COMMITTED -> "read-committed";
          case REPEATABLE_READ -> atStandbys ? "snapshot-isolation" : "strong-snapshot-isolation";
          case SERIALIZABLE -> atStandbys ? "snapshot-isolation" : "strict-serializable";
        });
  }

  @Override
  public Target joining() {
    return new JoinedPostgres(this);
  }
}
